#include "actors/http/webhooks/notify/skipped_list.hpp"

#include "actors/basics/log.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/threads/presses.hpp"
#include "actors/http/webhooks/client/destinations.hpp"
#include "actors/services/log_feeds/rejection.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/text/number_list.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// These names must not begin with "webhook ", because retention reads such
/// values as log positions.
constexpr const char* skipped_entries_name = "webhook-skipped";
constexpr const char* skipped_removed_name = "webhook-skipped-removed";

std::string encode_skipped(const skipped_message& x) {
  return fmt::format("{} {} {} {} {} {} {}", x.id, x.seq, x.at_ms, x.status,
                     unsigned{x.channel.type}, x.channel.id.size(),
                     x.channel.id);
}

/// Reads entries up to the end of `text` or to the first invalid one.
std::vector<skipped_message> decode_skipped(std::string_view text) {
  std::vector<skipped_message> res;
  skipped_message x;
  std::size_t size = 0;
  while (take_number(text, x.id) && take_number(text, x.seq)
         && take_number(text, x.at_ms) && take_number(text, x.status)
         && take_number(text, x.channel.type) && take_number(text, size)
         && size <= text.size()) {
    x.channel.id = text.substr(0, size);
    text.remove_prefix(size);
    res.push_back(x);
  }
  return res;
}

/// Encodes the newest entries that fit into the limits, and logs the others.
std::string encode_newest(const std::vector<skipped_message>& all) {
  std::string res;
  auto left = all.size();
  for (; left > 0 && all.size() - left < skipped_list::entries_max; --left) {
    auto text = encode_skipped(all[left - 1]);
    if (res.size() + text.size() > skipped_list::bytes_max)
      break;
    res.insert(0, text);
  }
  for (std::size_t i = 0; i < left; ++i)
    log().warn("[webhook-skipped-full] the list of skipped messages is full, "
               "so message {} was removed from it",
               all[i].id);
  return res;
}

std::set<message_id> decode_removed(std::string_view text) {
  std::set<message_id> res;
  for (message_id id = 0; take_number(text, id);)
    res.insert(id);
  return res;
}

} // namespace

hook notify_hook_of(const channel_key& x, const option_values& config) {
  return x.type == channel_type::agent
             && !config.webhook.agent_http_addr.empty()
           ? hook::agent
           : hook::notify;
}

void keep_notified(std::vector<logged_message>& all, hook which,
                   const option_values& config) {
  const auto only_presses = !notifies_all_messages(config);
  std::erase_if(all, [&](const logged_message& x) {
    return notify_hook_of(x.channel, config) != which
           || (only_presses && x.verdict == press_verdict::no_card);
  });
}

skipped_list::skipped_list(const feed_services& services,
                           std::vector<group_id> groups,
                           std::vector<hook> enabled)
    : services_(services),
      groups_(std::move(groups)),
      enabled_(std::move(enabled)) {
  // nop
}

waiting<std::vector<log_cursor>>
skipped_list::read_value(const std::vector<group_id>& groups,
                         const char* name) {
  log_page_request query;
  for (auto group : groups)
    query.page.cursors.push_back({.group = group, .wanted = false});
  query.value_name = name;
  const auto page = co_await services_.call().read_local(query);
  co_return page ? page->cursors : query.page.cursors;
}

waiting<skipped_list::parts>
skipped_list::read(const std::vector<group_id>& groups) {
  const auto removed = co_await read_value(groups, skipped_removed_name);
  const auto entries = co_await read_value(groups, skipped_entries_name);
  parts res;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    part to{entries[i].group,
            entries[i].applied != 0 && removed[i].applied != 0};
    auto ids = decode_removed(removed[i].value);
    for (auto& x : decode_skipped(entries[i].value))
      if (ids.contains(x.id))
        to.removed += std::to_string(x.id) + ' ';
      else if (to.readable)
        to.entries.push_back(std::move(x));
    res.push_back(std::move(to));
  }
  co_return res;
}

void skipped_list::add(group_id group, skipped_message x,
                       std::function<void(bool)> done) {
  if (std::exchange(adding_, true))
    return done(false);
  services_.loop->start(store(group, std::move(x), std::move(done)));
}

waiting<void> skipped_list::store(group_id group, skipped_message x,
                                  std::function<void(bool)> done) {
  const std::vector groups{group};
  auto found = co_await read(groups);
  result<applied_list> stored = errc::unavailable;
  if (found.front().readable && services_.leads(group)) {
    auto& all = found.front().entries;
    // After a crash, the same message can be skipped a second time.
    std::erase_if(all, [&](const auto& one) { return one.id == x.id; });
    all.push_back(x);
    stored = co_await services_.put_value(group, skipped_entries_name,
                                          encode_newest(all));
  }
  adding_ = false;
  done(static_cast<bool>(stored));
}

// -- shell commands -----------------------------------------------------------

void skipped_list::run(const skipped_request& x) {
  if (x.what == skipped_request::action::list)
    return services_.loop->start(list(x));
  if (std::exchange(changing_, true))
    return x.answer->answer(errc::busy);
  halted_ = false;
  services_.loop->start(change(x));
}

/// Keeps only the entry `id`, unless that is 0. Returns a report that counts
/// the unreadable groups.
skipped_report skipped_list::select(parts& all, message_id id) {
  skipped_report res;
  for (auto& x : all) {
    res.groups_unreadable += x.readable ? 0 : 1;
    if (id != 0)
      std::erase_if(x.entries, [id](const auto& one) { return one.id != id; });
  }
  return res;
}

waiting<void> skipped_list::list(skipped_request x) {
  auto found = co_await read(groups_);
  auto report = select(found, x.id);
  for (const auto& one : found)
    report.messages.insert(report.messages.end(), one.entries.begin(),
                           one.entries.end());
  x.answer->answer(std::move(report));
}

/// Handles one entry at a time. After each group, it stores which of its
/// entries are removed.
waiting<void> skipped_list::change(skipped_request x) {
  auto found = co_await read(groups_);
  auto report = select(found, x.id);
  for (auto& in : found) {
    const auto size_before = in.removed.size();
    for (auto& entry : in.entries) {
      entry_outcome done{"dropped", true};
      if (x.what != skipped_request::action::drop)
        done = co_await resend(entry);
      if (done.removed)
        in.removed += std::to_string(entry.id) + ' ';
      else
        ++report.failed;
      entry.outcome = std::move(done.text);
      report.messages.push_back(std::move(entry));
    }
    if (in.removed.size() == size_before)
      continue;
    const auto saved = co_await services_.put_value(
      in.group, skipped_removed_name, in.removed);
    report.groups_unsaved += saved ? 0 : 1;
  }
  changing_ = false;
  x.answer->answer(std::move(report));
}

/// Reads the message from the history of its channel, which hides messages that
/// are purged or have expired.
waiting<skipped_list::entry_outcome>
skipped_list::resend(const skipped_message& x) {
  auto which = notify_hook_of(x.channel, *services_.config);
  if (std::ranges::count(enabled_, which) == 0)
    co_return entry_outcome{"webhook is off"};
  if (halted_)
    co_return entry_outcome{"not tried"};
  auto call = services_.call();
  history_request query{
    {x.channel, x.seq, x.seq, 1, history_range::order::oldest}, {}};
  const auto found = co_await call.read_local(std::move(query));
  if (!found || !found->missing.empty())
    co_return entry_outcome{"unreadable"};
  if (found->messages.empty() || found->messages[0].body.message_id != x.id)
    co_return entry_outcome{"removed", true};
  const auto& message = found->messages[0];
  const auto verdict = co_await read_local_verdict(call, x.channel, message);
  if (!verdict)
    co_return entry_outcome{"unreadable"};
  const auto posted = call.expect<response>();
  services_.post(
    which,
    '[' + http::notified_json(x.channel, message, *verdict, *services_.config)
      + ']',
    posted.receiver());
  const auto answer = co_await posted.one();
  if (answer->taken()) {
    services_.stats->add(counter::webhook_reports);
    co_return entry_outcome{"sent", true};
  }
  halted_ = is_outage(*answer);
  co_return entry_outcome{answer->summary()};
}

} // namespace jindou::actors::webhooks
