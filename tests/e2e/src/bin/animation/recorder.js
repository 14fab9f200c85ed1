// Gives the recorder control of the time that animation frames report, and a ring to mark clicks.
const request = window.requestAnimationFrame.bind(window);
const nextFrame = () => new Promise((done) => request(() => setTimeout(done)));
let now = performance.now();
let hasRequested = false;

window.requestAnimationFrame = (callback) => {
  hasRequested = true;
  return request(() => callback(now));
};

// A popover is drawn above menus and dialogs.
const ring = document.createElement('div');
ring.popover = 'manual';
ring.style.cssText = `width: 48px; height: 48px; margin: 0; translate: -50% -50%;
  border: 4px solid #e8590c; border-radius: 50%; background: none`;
document.documentElement.append(ring);

window.recorder = {
  // Draws the page `ms` later, and resolves to whether it still asks for frames.
  async advance(ms) {
    now += ms;
    await nextFrame();
    hasRequested = false;
    await nextFrame();
    return hasRequested;
  },
  showRing(x, y) {
    ring.style.inset = `${y}px auto auto ${x}px`;
    ring.showPopover();
  },
  hideRing() {
    ring.hidePopover();
  },
};
