#include "apps/node/backup/backup_state.hpp"

#include "messages/system/time.hpp"
#include "messages/wire/json/json_text.hpp"

#include <chrono>

namespace jindou::app {

namespace {

std::string_view name_of(backup_state::step x) {
  switch (x) {
  case backup_state::step::none:
    return "none";
  case backup_state::step::copying:
    return "copying";
  case backup_state::step::checking:
    return "checking";
  case backup_state::step::done:
    return "done";
  case backup_state::step::failed:
    return "failed";
  }
  return "none";
}

} // namespace

std::int64_t backup_clock_s() {
  return static_cast<std::int64_t>(machine_clock_ms() / 1'000);
}

std::string backup_json(const backup_state& x) {
  byte_vector bytes;
  wire::json_writer out{bytes};
  out.text("state", name_of(x.at));
  out.text("dir", x.dir);
  out.number("done_bytes", x.done);
  out.number("total_bytes", x.total);
  if (!x.why.empty())
    out.text("reason", x.why);
  if (!x.damage.empty())
    out.text("damage", x.damage);
  if (x.behind)
    out.text("behind", backup_behind_words);
  if (x.files != 0)
    out.number("files", x.files);
  if (!x.partial.empty())
    out.text("partial", x.partial);
  if (x.missing.saved != 0)
    out.number("missing_files", x.missing.saved);
  if (x.missing.has_new_loss(machine_clock_ms()))
    out.number("lost_files", x.missing.lost);
  out.close();
  return std::string{as_text(bytes)};
}

} // namespace jindou::app
