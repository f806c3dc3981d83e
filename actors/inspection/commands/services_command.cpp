#include "actors/inspection/commands/node_commands.hpp"

#include <cstdint>
#include <string>
#include <utility>

namespace jindou::actors::inspection {

namespace {

std::string service_time_cell(std::int64_t ms) {
  return ms == 0 ? std::string{} : std::to_string(ms);
}

table services_table(const std::vector<service_report>& all) {
  table res;
  res.columns = {{"name"},
                 {"state"},
                 {"backlog", kind::number},
                 {"last_success", kind::time},
                 {"restarts", kind::number},
                 {"failed_at", kind::time},
                 {"last_error"},
                 {"purpose"}};
  for (const auto& x : all)
    res.rows.push_back(
      {std::string{x.row->name}, std::string{to_string(x.state)},
       std::to_string(x.backlog), service_time_cell(x.last_success_ms),
       std::to_string(x.restarts), service_time_cell(x.last_error.time_ms),
       x.last_error.text, std::string{x.row->purpose}});
  return res;
}

} // namespace

void add_services_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = x.example = "services";
  x.sentence = "Show the state, the backlog and the last error of each "
               "background service";
  x.limit = rows_max;
  x.run = [of](const request&, const reply_ptr<table>& answer) {
    answer->answer(services_table(of.services()));
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
