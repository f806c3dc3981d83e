#include "configs/wk_yaml.hpp"

#include "configs/ini_reader.hpp"
#include "configs/strict_load.hpp"
#include "tests/fuzz/target.hpp"

// Fuzzes the conversion of a WuKongIM v2 configuration file. The converted
// configuration must load without errors.

namespace jindou::fuzz {

namespace {

void run(byte_span input) {
  auto made = configs::conf_of_wk_yaml(as_text(input));
  configs::options chosen;
  // Skip a result that has become too long for the loader.
  if (made && configs::plain_lines(*made))
    require(configs::strict_load(*made, "made", chosen).errors.empty());
}

inputs seeds() {
  return {bytes_of("addr: \"tcp://:5100\"\nconnIdleTime: 1m30s # idle\n"),
          bytes_of("webhook:\n  focusEvents:\n    - msg.offline\nstress: on\n"),
          bytes_of("x: &x {level: 2, dir: 'a b'}\nlogger: {<<: [*x]}\n")};
}

} // namespace

const target wk_yaml{"wk_yaml", run, seeds};

} // namespace jindou::fuzz
