#include "actors/inspection/port/envelope.hpp"
#include "tests/fuzz/target.hpp"

// Fuzzes the table that another node returns for a shell command. Every decoded
// row must have one cell per column, because merging and sorting rely on that.

namespace jindou::fuzz {

namespace shell_tables_target {
namespace {

namespace inspection = actors::inspection;

void run(byte_span input) {
  auto x = inspection::decode_table(as_text(input));
  if (!x)
    return;
  for (auto& row : x->rows)
    require(row.size() == x->columns.size());
  require(inspection::decode_table(encode(*x))->rows == x->rows);
}

inputs seeds() {
  inspection::table x;
  x.facts = {{"answer", "off line"}};
  x.columns = {{"node", inspection::kind::number}, {"state"}};
  x.rows = {{"1", "up"}, {"2"}};
  return {bytes_of(encode(x)), bytes_of(inspection::encode_failure("why")),
          bytes_of(encode(inspection::table{}))};
}

} // namespace
} // namespace shell_tables_target

const target shell_tables{"shell_tables", shell_tables_target::run,
                          shell_tables_target::seeds};

} // namespace jindou::fuzz
