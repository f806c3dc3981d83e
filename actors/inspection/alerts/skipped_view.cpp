#include "actors/inspection/alerts/skipped_view.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <atomic>
#include <optional>

namespace jindou::actors::inspection {

namespace {

using skipped_action = skipped_request::action;

std::optional<skipped_request>
read_skipped_request(const std::vector<std::string>& words) {
  if (words.size() == 1 && words[0] == "skipped")
    return skipped_request{};
  if (words.size() != 2 || (words[0] != "resend" && words[0] != "drop"))
    return std::nullopt;
  skipped_request res;
  res.what = words[0] == "drop" ? skipped_action::drop : skipped_action::resend;
  res.id = parse_number<decltype(res.id)>(words[1]).value_or(0);
  if (res.id <= 0 && words[1] != "all")
    return std::nullopt;
  return res;
}

/// Returns the rows, newest first.
table skipped_rows(std::vector<skipped_message> all, bool with_outcome) {
  std::ranges::stable_sort(all, std::greater{}, &skipped_message::at_ms);
  table res;
  // The id is text, because it is too large for the numbers of JavaScript.
  res.columns = {{"message_id"},
                 {"channel"},
                 {"seq", kind::number},
                 {"skipped", kind::time},
                 {"status", kind::number}};
  if (with_outcome)
    res.columns.push_back({"result"});
  res.rows.reserve(all.size());
  for (const auto& x : all) {
    res.rows.push_back({std::to_string(x.id), spell(x.channel),
                        std::to_string(x.seq), std::to_string(x.at_ms),
                        std::to_string(x.status)});
    if (with_outcome)
      res.rows.back().push_back(x.outcome);
  }
  return res;
}

table skipped_table(const skipped_report& x, skipped_action what,
                    message_id id) {
  auto res = skipped_rows(x.messages, what != skipped_action::list);
  if (x.failed != 0)
    res.notes.push_back(
      fmt::format("{} of {} messages were not sent, and stay in the list.",
                  x.failed, x.messages.size()));
  if (x.groups_unreadable != 0)
    res.notes.push_back(fmt::format(
      "This node cannot read the lists of {} Raft groups. Try another node.",
      x.groups_unreadable));
  if (x.groups_unsaved != 0)
    res.notes.push_back(fmt::format(
      "The lists of {} Raft groups could not be changed, so their messages "
      "may still be listed.",
      x.groups_unsaved));
  if (x.messages.empty() && id != 0)
    res.notes.push_back(fmt::format("Message {} is not in the list.", id));
  if (!res.notes.empty())
    res.end = outcome::failed;
  else if (x.messages.empty())
    res.notes.emplace_back("There are no skipped messages.");
  return res;
}

table skipped_failure(errc why) {
  return ended(outcome::failed,
               why == errc::busy
                 ? "another `webhooks resend` or `webhooks drop` is still "
                   "running on this node."
                 : "the node is stopping.");
}

} // namespace

void run_skipped_command(const node_parts& of, const request& asked,
                         const reply_ptr<table>& answer) {
  auto x = read_skipped_request(asked.arguments);
  if (!x)
    return answer->answer(
      ended(outcome::usage, "usage: webhooks [status|skipped|resend ID|resend "
                            "all|drop ID|drop all]. ID is a message id."));
  if (!of.skipped)
    return answer->answer(ended(
      outcome::failed,
      "msg.notify is not enabled. See the section [webhook] in node.conf."));
  // The reporter responds on its own thread.
  using response = result<skipped_report>;
  auto slot = std::make_shared<std::atomic<std::shared_ptr<const response>>>();
  x->answer = make_reply<skipped_report>([slot](response got) {
    slot->store(std::make_shared<const response>(std::move(got)));
  });
  auto poll
    = [slot, what = x->what, id = x->id](bool last) -> std::optional<table> {
    if (auto got = slot->load())
      return *got ? skipped_table(**got, what, id)
                  : skipped_failure(got->error());
    if (!last)
      return std::nullopt;
    return ended(outcome::failed,
                 "the command has not finished yet, and continues in the "
                 "background. Run `webhooks skipped` to see what is left.");
  };
  of.skipped(*std::move(x));
  respond_when(std::move(poll), asked, answer);
}

} // namespace jindou::actors::inspection
