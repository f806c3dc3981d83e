// Connects the pop-up. A page view creates no visitor: that happens when the pop-up first opens.

/**
 * The members of the element that this page uses. The package `@jindou/element` has all types.
 * @typedef {{ id: string, type: number }} ChatId
 * @typedef {HTMLElement & { chatTitle: () => string, texts: object, expanded: boolean,
 *   chat?: { send(to: ChatId, payload: object): void, members(of: ChatId): { uid: string }[],
 *     subscribe(listener: () => void): void } }} ChatElement
 */
const element = /** @type {ChatElement} */ (document.querySelector('jindou-chat'));
const failure = /** @type {HTMLElement} */ (document.querySelector('[role=alert]'));
const button = /** @type {HTMLElement} */ (element.querySelector('button'));

element.chatTitle = () => 'Support';
element.texts = { noMessages: 'Hello! How can we help?' };

let group = '';
let isAsking = false;

/** The team is a member from the handover on, whoever has caused it. */
function hideButtonAfterHandover() {
  if (element.chat?.members({ id: group, type: 2 }).some((x) => x.uid === 'team'))
    button.hidden = true;
}

async function connect() {
  if (group || isAsking) return;
  isAsking = true;
  try {
    const response = await fetch('/visitor', { method: 'PUT' });
    if (!response.ok) throw new Error(`status ${response.status}`);
    group = await response.text();
    element.setAttribute('group', group);
    element.setAttribute('token-url', '/token');
    element.chat?.subscribe(hideButtonAfterHandover);
    failure.textContent = '';
  } catch {
    element.expanded = false;
    failure.textContent = 'The chat is not available now. Please try again later.';
  }
  isAsking = false;
}

element.addEventListener('jindou-toggle', () => element.expanded && connect());
// A known visitor connects at once, so that the launcher shows the unread answers.
if (element.dataset.known === 'true' || element.expanded) void connect();

button.addEventListener('click', () => {
  button.hidden = true;
  const payload = { type: 1, content: 'I would like to talk to a person.', wants_person: true };
  element.chat?.send({ id: group, type: 2 }, payload);
});
