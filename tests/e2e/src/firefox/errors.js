// Returns the errors since the last call. Runs in Firefox's privileged chrome context.
const found = window.heard;
window.heard = [];
for (const message of Services.console.getMessageArray()) {
  if (!(message instanceof Ci.nsIScriptError)) continue;
  const refused = message.category === "CSP_CSPViolation";
  const isError = !(message.flags & Ci.nsIScriptError.warningFlag);
  // Ignore errors from the browser itself.
  if ((isError || refused) && message.sourceName.startsWith("http")) {
    found.push(`${message.errorMessage} (${message.sourceName}:${message.lineNumber})`);
  }
}
Services.console.reset();
return found;
