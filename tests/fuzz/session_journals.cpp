#include "actors/http/webhooks/presence/session_records.hpp"
#include "tests/fuzz/target.hpp"

// Fuzzes the journal of online sessions. The open sessions must stay the same
// when they are written and read again.

namespace jindou::fuzz {

namespace session_journals_target {
namespace {

using namespace actors::webhooks;
using actors::online_change;

byte_vector compacted_journal(byte_span input) {
  byte_vector res;
  for (auto& x : open_sessions_in(input))
    append_session_record(res, {x.uid, x.device, true});
  return res;
}

void run(byte_span input) {
  auto once = compacted_journal(input);
  require(once.size() <= input.size() && compacted_journal(once) == once);
}

inputs seeds() {
  inputs res;
  byte_vector journal;
  for (const auto& x :
       {online_change{"ann", {1, 2}, true}, online_change{"ben", {2, 0}, true},
        online_change{"ann", {1, 2}, false}}) {
    append_session_record(journal, x);
    res.push_back(journal);
  }
  return res;
}

} // namespace
} // namespace session_journals_target

const target session_journals{"session_journals", session_journals_target::run,
                              session_journals_target::seeds};

} // namespace jindou::fuzz
