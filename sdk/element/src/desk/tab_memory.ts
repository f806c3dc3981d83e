// Keeps the chosen tab across page loads, in one tab of the browser. `PopupMemory.clear` removes
// the entries at a logout.
const prefix = 'jindou-tab ';

/** `owner` names the user and the tabs. */
export function storedTab(owner: string): number | undefined {
  try {
    const text = sessionStorage.getItem(prefix + owner);
    return text ? Number(text) : undefined;
  } catch {
    return undefined; // The browser blocks the storage.
  }
}

export function storeTab(owner: string, index: number): void {
  try {
    sessionStorage.setItem(prefix + owner, String(index));
  } catch {
    // The storage is blocked or full, so the next page begins with the first tab.
  }
}
