// A browser fires `close` some time after a dialog has closed. A quick user can act in between.

/** Runs in the page. Closes `dialog`, clicks `opener` before that event, and waits for the event. */
export function reopenDialog(opener, dialog) {
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => resolve());
    dialog.close();
    opener.click();
  });
}
