// What the browser remembers about Web Push between visits.

/** Says who has notifications on. It outlasts a subscription that the browser has lost. */
export interface Choice {
  readonly uid: string;
  readonly page?: string;
}

/** Like the subscription, it belongs to the worker's folder, and not to a version of its file. */
const choiceKey = (worker: string): string => `jindou.push ${new URL('.', worker).pathname}`;

export function storedChoice(worker: string): Choice | undefined {
  try {
    return JSON.parse(localStorage.getItem(choiceKey(worker)) ?? '') as Choice;
  } catch {
    return undefined;
  }
}

export function storeChoice(worker: string, choice?: Choice): void {
  try {
    if (choice) localStorage.setItem(choiceKey(worker), JSON.stringify(choice));
    else localStorage.removeItem(choiceKey(worker));
  } catch {
    // Pushes still work, but a lost subscription needs a click.
  }
}
