/** Only one sound or video of an element plays at a time. */
export function pauseMedia(root: ShadowRoot, except?: EventTarget | null): void {
  root.querySelectorAll<HTMLMediaElement>('audio, video').forEach((x) => x === except || x.pause());
}
