// What testing.ts uses of Node.js. With all its types, the other files could use it by mistake.

declare module 'node:child_process' {
  /** A handle that is not referenced does not keep the process running. */
  interface Handle {
    unref?(): void;
  }

  interface Pipe extends Handle {
    setEncoding(encoding: 'utf8'): this;
    on(event: 'data', listener: (text: string) => void): this;
  }

  interface ChildProcess extends Handle {
    stdout: Pipe;
    stderr: Pipe;
    on(event: 'error', listener: (error: Error) => void): this;
    on(event: 'close', listener: () => void): this;
    kill(signal: 'SIGTERM' | 'SIGKILL'): boolean;
  }

  function spawn(program: string, args: string[], options: object): ChildProcess;
}

declare module 'node:process' {
  const env: Record<string, string | undefined>;
  const stderr: { write(text: string): boolean };
}
