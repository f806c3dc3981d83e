/** Replaces members of the objects of the SDK, and can put the old ones back. */
export class Patches {
  private readonly undoing: (() => void)[] = [];

  replace<Target, Name extends keyof Target>(target: Target, name: Name, value: Target[Name]) {
    const before = target[name];
    target[name] = value;
    this.onUndo(() => {
      target[name] = before;
    });
  }

  onUndo(step: () => void): void {
    this.undoing.push(step);
  }

  undo(): void {
    this.undoing
      .splice(0)
      .reverse()
      .forEach((step) => step());
  }
}
