#include "apps/move/file/merge/import_ledger.hpp"

#include "apps/exit_code.hpp"

namespace jindou::moving {

namespace {

/// A report prints no more, and the table counts all.
constexpr std::size_t named_failures_max = 1'000;

} // namespace

std::optional<write_effect> import_ledger::decide(const fact_owner& of,
                                                  const fact_wish& x,
                                                  const fact& assumed) {
  const auto last = record_.find(x.key).value_or(assumed);
  const auto in_file = hash_of_value(x.in_file);
  const auto on_node = x.on_node.transform(hash_of_value);
  const auto what = in_file != 0 ? x.what : x.removal;
  auto step = step_of(last, in_file, on_node);
  if (step == merge_step::write && !of.may_change)
    step = merge_step::yield;
  fact now{x.key, in_file, in_file};
  if (step == merge_step::write)
    return write_effect{what, now};
  if (step == merge_step::none)
    now.on_node = *on_node;
  // What the file has never had is neither kept nor lost.
  if (in_file == 0 && last.in_file == 0)
    return std::nullopt;
  record_.put(now);
  if (what.empty())
    return std::nullopt;
  if (step == merge_step::none)
    tally_.keep(what);
  else if (step == merge_step::yield)
    count_yield(of, what);
  else
    tally_.pass_over(what);
  return std::nullopt;
}

void import_ledger::count_yield(const fact_owner& of, std::string_view what) {
  tally_.leave_out(std::string{what} + " that differ on the node");
  if (of.may_change)
    log_.note_about("the node keeps its own values for {}", of.name);
}

void import_ledger::note_written(const write_effect& x) {
  if (!x.what.empty())
    tally_.keep(x.what);
  if (x.entry.key != 0)
    record_.put(x.entry);
}

void import_ledger::note_failure(std::string_view what,
                                 const std::string& why) {
  if (!what.empty())
    tally_.leave_out(what);
  if (++failures_ <= named_failures_max)
    log_.fault(why);
}

bool import_ledger::is_claimed(std::string_view owner_key) const {
  return record_.find(fact_key({owner_key})).has_value();
}

void import_ledger::claim(std::string_view owner_key) {
  record_.put({fact_key({owner_key})});
}

void import_ledger::flush() {
  record_.flush();
  if (const auto e = record_.first_error())
    log_.stop(exit_code::failed,
              "cannot use the record of this import. --work-dir chooses its "
              "folder: "
                + e.message());
}

} // namespace jindou::moving
