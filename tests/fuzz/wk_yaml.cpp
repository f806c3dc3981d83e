#include "configs/src/input/ini_reader.hpp"
#include "configs/src/input/strict_load.hpp"
#include "configs/src/wukongim/conversion.hpp"
#include "tests/fuzz/target.hpp"

#include <algorithm>

// Fuzzes the conversion of a WuKongIM v2 configuration, and the variables of
// jindou. A line such as `WK_MODE=release` is a variable, and the other lines
// are the wk.yaml. The converted configuration must load without errors.

namespace jindou::fuzz {

namespace wk_yaml_target {
namespace {

void run(byte_span input) {
  std::string yaml;
  configs::sources from;
  for (std::string_view left = as_text(input); !left.empty();) {
    auto line = left.substr(0, left.find('\n'));
    left.remove_prefix(std::min(line.size() + 1, left.size()));
    auto equals = line.find('=');
    if (equals != line.npos
        && (line.starts_with("WK_") || line.starts_with("JINDOU_")))
      from.variables.emplace(line.substr(0, equals), line.substr(equals + 1));
    else
      yaml.append(line).append("\n");
  }
  configs::configuration found;
  configs::check_unknown_variables(from.variables, found);
  require(found.errors.size() + found.values.warnings.size()
          <= from.variables.size());
  from.flags = configs::assignments_of(from.variables);
  auto made = configs::wk::converted(yaml, "wk.yaml", from);
  configs::options chosen;
  // Skip a result that has become too long for the loader.
  if (made && configs::plain_lines(*made))
    require(configs::strict_load(*made, "made", chosen).errors.empty());
}

inputs seeds() {
  return {bytes_of("addr: \"tcp://:5100\"\nconnIdleTime: 1m30s # idle\n"),
          bytes_of("webhook:\n  focusEvents:\n    - msg.offline\nstress: on\n"),
          bytes_of("x: &x {level: 2, dir: 'a b'}\nlogger: {<<: [*x]}\n"),
          bytes_of("WK_CLUSTER_INITNODES=2@b 1001@tcp://a:1\nWK_STRESS=1\n"
                   "WK_MESSAGERETRY_INTERVAL=1.5s\nWK_WEBHOOK_GRPCADDR=:1\n"),
          bytes_of("JINDOU_NODE_ID= 7\nJINDOU_PORT=tcp://a:1\nJINDOU_LOG=\n")};
}

} // namespace
} // namespace wk_yaml_target

const target wk_yaml{"wk_yaml", wk_yaml_target::run, wk_yaml_target::seeds};

} // namespace jindou::fuzz
