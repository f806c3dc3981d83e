#include "configs/wk_yaml.hpp"

#include "configs/ini_reader.hpp"
#include "configs/strict_load.hpp"
#include "tests/fuzz/target.hpp"

// The configuration of WuKongIM v2: what is made of it can be loaded.

namespace jindou::fuzz {

namespace {

void run(byte_span input) {
  auto made = configs::conf_of_wk_yaml(as_text(input));
  configs::options chosen;
  if (made && configs::plain_lines(*made)) // else it has become too long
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
