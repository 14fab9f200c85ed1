// Shows the Print button of a pattern's static page, which cannot work without a script. In the lab,
// page/src/story/summary/ renders that button.
for (const button of document.querySelectorAll('.print-button')) {
  button.hidden = false;
  button.addEventListener('click', () => print());
}
