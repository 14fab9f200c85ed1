// Makes each content process forward its console.error output and its failed scripts to the browser
// window. All other errors are available from Services.console. Runs in Firefox's privileged chrome
// context.
window.heard = [];
Services.ppmm.addMessageListener("e2e:console", (message) => window.heard.push(message.data));
// Leaving a document cancels the scripts that it still loads, and Firefox logs each as failed.
// Only the content process knows which document a message is about.
window.leftDocuments = new Set();
Services.ppmm.addMessageListener("e2e:script", ({ data }) => {
  if (!window.leftDocuments.has(data.document)) window.heard.push(data.text);
});
const inEachProcess = `
  const storage = Cc["@mozilla.org/consoleAPI-storage;1"].getService(Ci.nsIConsoleAPIStorage);
  const system = Cc["@mozilla.org/systemprincipal;1"].createInstance(Ci.nsIPrincipal);
  storage.addLogEventListener((event) => {
    const said = event.wrappedJSObject ?? event;
    if (["error", "assert", "exception"].includes(said.level)) {
      sendAsyncMessage("e2e:console", said.arguments.map(String).join(" "));
    }
  }, system);
  Services.console.registerListener((message) => {
    if (!(message instanceof Ci.nsIScriptError) || message.category !== "Script Loader") return;
    if (!message.sourceName.startsWith("http")) return;
    sendAsyncMessage("e2e:script", { document: message.innerWindowID, text: message.errorMessage });
  });
`;
const address = "data:application/javascript," + encodeURIComponent(inEachProcess);
Services.ppmm.loadProcessScript(address, true);
Services.console.reset();
