// Reads the output of ctest or of one gtest program, and prints a command for each test that has
// failed or has not ended.
// usage: node gtest_failures.mjs BUILD_FOLDER [NAME]   (NAME for the output of test_NAME)
import { readFileSync } from 'node:fs';

/** Returns the command lines for the output of one program. */
function commandsFor(program, output) {
  // Each part begins with a test, unless the output is brief.
  return output.split(/^(?=\[ RUN {6}\])|(?<=^\[ {2}FAILED {2}\] .* ms\)\n)/m).flatMap((text) => {
    const failed = /^\[ {2}FAILED {2}\] ([\w./]+).* ms\)$/m.exec(text);
    const unfinished = !text.includes('[       OK ]') && /^\[ RUN {6}\] (\S+)/.exec(text);
    const name = (failed || unfinished)?.[1];
    const seed = text.match(/JINDOU_\w*SEED=\d+/)?.[0];
    return name ? [`${seed ? `${seed} ` : ''}${program} --gtest_filter=${name}`] : [];
  });
}

const [folder, onlyName] = process.argv.slice(2);
const [head, ...parts] = readFileSync(0, 'utf8').split(/^ *\d+\/\d+ Test +#\d+: (\S+) [. ]*(.*)\n/m);
const commands = onlyName ? commandsFor(`${folder}/tests/test_${onlyName}`, head) : [];
for (let i = 0; i < parts.length; i += 3) {
  const [name, verdict, output] = parts.slice(i, i + 3);
  if (verdict.startsWith('Passed'))
    continue;
  // ctest knows the halves of a long program as `name.0` and `name.1`.
  const found = commandsFor(`${folder}/tests/test_${name.split('.')[0]}`, output);
  commands.push(...found.length > 0 ? found
    : [`ctest --test-dir ${folder} -R '^${name}$' --output-on-failure`]);
}
for (const command of new Set(commands))
  console.log(`Repeat: ${command}`);
