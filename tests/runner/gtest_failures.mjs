// Finds the failed tests in the output of a gtest program.

/**
 * Returns the output of each test that has failed or has not ended, and a command that repeats it.
 * @type {(program: string, output: string) => { text: string, command: string }[]}
 */
export function failuresIn(program, output) {
  return output.split(/^(?=\[ RUN {6}\])/m).flatMap((text) => {
    const name = !/\[ {7}OK \]|\[ {2}SKIPPED \]/.test(text) && /^\[ RUN {6}\] (\S+)/.exec(text)?.[1];
    const seed = text.match(/JINDOU_\w*SEED=\d+/)?.[0];
    return name ? [{ text, command: `${seed ? `${seed} ` : ''}${program} --gtest_filter=${name}` }] : [];
  });
}
