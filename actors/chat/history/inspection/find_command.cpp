#include "actors/chat/history/inspection/find_sent.hpp"
#include "actors/chat/history/inspection/found_rows.hpp"
#include "actors/chat/history/inspection/message_commands.hpp"
#include "actors/chat/history/inspection/message_tables.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/figures.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/inspection/user_events/event_commands.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/history/expiry.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Each message costs one request to the applier.
constexpr std::size_t found_messages_max = 100;

std::string spell_scan_cursor(node_id node, const message_scan_cursor& x) {
  return fmt::format("{}.{}.{}.{}", node, x.below, x.channel, x.seq);
}

/// Returns nothing for the cursor of another node, whose positions differ.
std::optional<message_scan_cursor> read_scan_cursor(node_id node,
                                                    std::string_view text) {
  std::array<std::uint64_t, 4> parts{};
  auto rest = text;
  for (auto& x : parts) {
    const auto end = std::min(rest.find('.'), rest.size());
    x = parse_number<std::uint64_t>(rest.substr(0, end)).value_or(0);
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  const message_scan_cursor res{parts[1], parts[2], parts[3]};
  if (spell_scan_cursor(node, res) != text)
    return std::nullopt;
  return res;
}

/// Runs one `find` command.
class finder {
public:
  explicit finder(shell_call& call)
      : call_(call), text_(call.asked.arguments[0]) {
    for (const std::string_view x : {"user:", "channel:", "message:"})
      if (only_.empty() && text_.starts_with(x))
        only_ = x.substr(0, x.size() - 1);
    text_.erase(0, only_.empty() ? 0 : only_.size() + 1);
    id_ = parse_number<std::uint64_t>(text_).value_or(0);
    if (wants("message"))
      page_.next.emplace();
  }

  waiting<table> run() {
    const auto& options = call_.asked.options;
    const auto after = options.find("after");
    if (after != options.end()) {
      page_.next = read_scan_cursor(call_.of.node, after->second);
      only_ = "message";
      if (!page_.next)
        co_return ended(outcome::usage, "--after is not a cursor of this node");
    }
    if (text_.empty())
      co_return ended(outcome::usage, "the text to find is empty");
    auto e = errc::none;
    if (only_ != "message")
      e = co_await find_names();
    const auto is_name = !rows_.empty();
    if (e == errc::none && !is_name && page_.next)
      e = co_await scan();
    if (e == errc::none && !is_name && after == options.end())
      co_await find_events();
    co_return e == errc::none ? found_table() : failed_read(e);
  }

private:
  bool wants(std::string_view what) const {
    return only_.empty() || only_ == what;
  }

  waiting<result<browsed>> ask(browse::subject what, const channel_key& key) {
    return call_.read(browse{what, key});
  }

  waiting<errc> find_names() {
    const channel_key name{0, text_};
    CO_TRY(named, co_await ask(browse::subject::name, name));
    add_channels(named);
    CO_TRY(user, co_await ask(browse::subject::conversations, name));
    // A user needs no record if tokens are not checked.
    const auto exists = !user.users.empty() || !user.conversations.empty()
                        || !call_.of.online.devices(text_).empty();
    if (exists && wants("user"))
      rows_.insert(rows_.begin(), found_name("user", text_));
    // The two uids of a chat may be given in either order.
    const auto is_chat = text_.find('@') != std::string::npos;
    auto key = read_channel_name("channel:" + text_);
    if (!key && is_chat)
      key = read_channel_name("channel:" + text_ + "/1");
    if (!key)
      co_return errc::none;
    CO_TRY(channel, co_await ask(browse::subject::channel, *key));
    add_channels(channel);
    co_return errc::none;
  }

  /// Finds rejected SENDs, and uids that only the user history knows.
  waiting<void> find_events() {
    if (only_ == "channel" || found_by_id_
        || text_.size() > limits::name_bytes_max)
      co_return;
    request query;
    query.options["match"] = text_;
    query.limit = found_messages_max;
    events_ = co_await read_events(call_, query);
    auto is_user = false;
    for (const auto& row : events_.rows) {
      const auto has_uid = cell_in(events_, row, "uid") == text_;
      is_user = is_user || has_uid;
      if (wants("message")
          && (!has_uid || cell_in(events_, row, "number") == text_))
        rows_.push_back(found_rejection(events_, row));
    }
    if (is_user && wants("user"))
      rows_.insert(rows_.begin(), found_name("user", text_));
  }

  void add_channels(const browsed& x) {
    partial_ = partial_ || x.partial;
    for (const auto& one : x.channels) {
      const auto row = found_name("channel", spell(one.key));
      if (wants("channel") && !one.is_erased()
          && std::ranges::count(rows_, row) == 0)
        rows_.push_back(row);
    }
  }

  waiting<errc> scan() {
    const message_scan query{text_, id_,
                             page_.next.value_or(message_scan_cursor{}),
                             std::min(call_.asked.limit, found_messages_max)};
    CO_TRY(scanned, co_await call_.read(query));
    page_ = scanned;
    for (const auto& entry : scanned.candidates) {
      // Ask the applier for the first message from the candidate's entry on.
      log_page_request check;
      check.page.cursors = {{entry.group, entry.index - 1}};
      check.messages_max = 1;
      check.with_imported = check.only_kept = check.with_deleted = true;
      CO_TRY(x, co_await call_.read(std::move(check)));
      // A group that this node cannot read may have the message.
      partial_ = partial_ || x.cursors.front().applied == 0;
      if (!x.messages.empty() && x.messages.front().index == entry.index)
        add_message(x.messages.front().channel, x.messages.front().stored);
    }
    co_return errc::none;
  }

  /// The committed entry can differ from the row that the scan has read.
  void add_message(const channel_key& channel, const stored_message& x) {
    const auto by_id = x.body.message_id == id_;
    if (!by_id && x.body.client_msg_no != text_)
      return;
    if (by_id) {
      found_by_id_ = true;
      page_.next.reset();
      page_.progress = 1;
    }
    const expiry lifetimes{
      static_cast<std::uint64_t>(call_.of.port->expiry_ms()),
      call_.of.config->retention.expire_on};
    if (lifetimes.has_ended(x))
      return;
    rows_.push_back(found_message(channel, x));
  }

  table found_table() {
    const auto next
      = page_.next ? spell_scan_cursor(call_.of.node, *page_.next) : "";
    table res;
    res.facts
      = {{"scanned", std::to_string(page_.rows_read), kind::number},
         {"searched_to", unless_zero(page_.reached_ms), kind::time},
         {"progress", with_one_decimal(page_.next ? page_.progress * 100 : 100),
          kind::percent},
         {"next", next}};
    res.columns = found_columns();
    res.rows = std::move(rows_);
    if (page_.next)
      res.notes.push_back("To search more messages, repeat the command with "
                          "--after "
                          + next);
    add_silent_of_events(res, events_);
    add_stale_fact(res, call_.stale() || partial_);
    return res;
  }

  shell_call& call_;
  std::string text_;
  /// The kind that the prefix of the argument names. Empty for all kinds.
  std::string_view only_;
  message_id id_ = 0;
  message_scan_page page_;
  /// True if data of a corrupt group is missing.
  bool partial_ = false;
  bool found_by_id_ = false;
  table events_;
  std::vector<std::vector<std::string>> rows_;
};

waiting<table> run_find(shell_call& call) {
  for (const auto* name : {"to", "at", "within"})
    if (call.asked.options.contains(name))
      co_return co_await find_sent(call);
  finder x{call};
  co_return co_await x.run();
}

} // namespace

void add_find_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "find";
  x.usage = "[user:|channel:|message:]TEXT";
  x.sentence = "Find a user, a channel, or a message by its id, its client "
               "message number, or its sender and receiver";
  x.example = "find u1";
  x.arguments_min = x.arguments_max = 1;
  x.options
    = {{"after", option::type::text, 1, 100,
        "Continue the search for messages from this cursor"},
       {"to", option::type::text, 1, limits::name_bytes_max,
        "Find the messages of the sender TEXT to this uid or channel"},
       {"at", option::type::text, 1, 40,
        "With --to: the approximate time, as in 2026-03-01T14:30+08:00"},
       {"within", option::type::time, 1'000'000'000, 86'400'000'000'000,
        "The largest distance from --at. The default is 1h"}};
  x.run = as_call(of, run_find);
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
