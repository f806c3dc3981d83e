/** Every text has both languages, so a missing translation does not compile. */
export type Phrase = readonly [english: string, chinese: string];
