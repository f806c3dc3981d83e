#include "actors/inspection/commands/node_commands.hpp"

namespace jindou::actors::inspection {

void add_version_command(registry& to, const node_parts& of) {
  shell_command version;
  version.name = "version";
  version.sentence = "Show the version and id of the node";
  version.example = "version";
  version.run = [of](const request&, const reply_ptr<table>& answer) {
    table res;
    res.facts = {{"version", of.version},
                 {"node", std::to_string(of.node), kind::number}};
    answer->answer(std::move(res));
  };
  to.add(std::move(version));
}

} // namespace jindou::actors::inspection
