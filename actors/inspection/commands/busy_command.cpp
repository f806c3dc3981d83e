#include "actors/inspection/commands/node_commands.hpp"
#include "actors/inspection/figures.hpp"

#include <utility>

namespace jindou::actors::inspection {

void add_busy_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = x.example = "busy";
  x.sentence = "Show how busy each I/O thread, the Raft host, the applier, the "
               "log writer and each service are";
  x.limit = rows_max;
  x.run
    = [watching = of.watching](const request&, const reply_ptr<table>& answer) {
        table res;
        res.columns
          = {{"part"}, {"busy", kind::percent}, {"last_minute", kind::percent}};
        const auto report = watching->last();
        for (const auto& one : report->busy)
          res.rows.push_back({one.name, with_one_decimal(100 * one.moment),
                              with_one_decimal(100 * one.minute)});
        answer->answer(std::move(res));
      };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
