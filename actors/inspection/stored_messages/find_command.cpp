#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/figures.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/inspection/stored_messages/message_call.hpp"
#include "actors/inspection/stored_messages/message_commands.hpp"
#include "actors/inspection/stored_messages/message_tables.hpp"
#include "messages/log/log_page.hpp"
#include "messages/log/look_up.hpp"
#include "messages/search/message_scan.hpp"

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
    x = decimal_in(rest.substr(0, end)).value_or(0);
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  const message_scan_cursor res{parts[1], parts[2], parts[3]};
  if (spell_scan_cursor(node, res) != text)
    return std::nullopt;
  return res;
}

/// Runs one `find` command.
class finder : public std::enable_shared_from_this<finder> {
public:
  explicit finder(message_call_ptr call)
      : call_(std::move(call)), text_(call_->asked.arguments[0]) {
    for (const std::string_view x : {"user:", "channel:", "message:"})
      if (only_.empty() && text_.starts_with(x))
        only_ = x.substr(0, x.size() - 1);
    text_.erase(0, only_.empty() ? 0 : only_.size() + 1);
    id_ = decimal_in(text_).value_or(0);
    if (wants("message"))
      page_.next.emplace();
  }

  void begin() {
    const auto& options = call_->asked.options;
    const auto after = options.find("after");
    if (after != options.end()) {
      page_.next = read_scan_cursor(call_->of.node, after->second);
      only_ = "message";
      if (!page_.next)
        return reject("--after is not a cursor of this node");
    }
    if (text_.empty())
      return reject("the text to find is empty");
    after_barrier(call_, {}, [self = shared_from_this()] {
      self->only_ == "message" ? self->scan() : self->find_names();
    });
  }

private:
  bool wants(std::string_view what) const {
    return only_.empty() || only_ == what;
  }

  void reject(const char* why) const {
    call_->answer->answer(ended(outcome::usage, why));
  }

  /// Returns a reply that passes its value to `next`.
  template <class T>
  reply_ptr<T> then(void (finder::*next)(const T&)) {
    return call_->expect<T>(
      [self = shared_from_this(), next](const result<T>& x) {
        x ? (*self.*next)(*x) : self->call_->fail(x.error());
      });
  }

  void ask(browse::subject what, channel_key key,
           void (finder::*next)(const browsed&)) {
    browse x;
    x.what = what;
    x.key = std::move(key);
    x.answer = then(next);
    call_->of.look_up(std::make_shared<look_up>(look_up{std::move(x)}));
  }

  void find_names() {
    ask(browse::subject::name, {0, text_}, &finder::on_names);
  }

  void on_names(const browsed& x) {
    add_channels(x);
    ask(browse::subject::conversations, {0, text_}, &finder::on_user);
  }

  void on_user(const browsed& x) {
    // A user needs no record if tokens are not checked.
    const auto exists = !x.users.empty() || !x.conversations.empty()
                        || !call_->of.online.devices(text_).empty();
    if (exists && wants("user"))
      rows_.insert(rows_.begin(), {"user", text_, "", "", "", "", ""});
    // The two uids of a chat may be given in either order.
    const auto is_chat = text_.find('@') != std::string::npos;
    auto key = read_channel_name("channel:" + text_);
    if (!key && is_chat)
      key = read_channel_name("channel:" + text_ + "/1");
    if (key)
      return ask(browse::subject::channel, *key, &finder::on_channel);
    on_channel({});
  }

  void on_channel(const browsed& x) {
    add_channels(x);
    rows_.empty() && page_.next ? scan() : finish();
  }

  void add_channels(const browsed& x) {
    call_->stale = call_->stale || x.partial;
    for (const auto& one : x.channels) {
      const std::vector<std::string> row{
        "channel", spell(one.key), "", "", "", "", ""};
      if (wants("channel") && std::ranges::count(rows_, row) == 0)
        rows_.push_back(row);
    }
  }

  void scan() {
    call_->of.scan_messages({text_, id_,
                             page_.next.value_or(message_scan_cursor{}),
                             std::min(call_->asked.limit, found_messages_max),
                             then(&finder::on_scanned)});
  }

  void on_scanned(const message_scan_page& x) {
    page_ = x;
    check_next();
  }

  /// Asks the applier for the first message from a candidate's entry on.
  void check_next() {
    if (checked_ == page_.candidates.size())
      return finish();
    const auto& entry = page_.candidates[checked_];
    auto query = std::make_shared<log_page_request>();
    query->page.cursors = {{entry.group, entry.index - 1}};
    query->messages_max = 1;
    query->with_imported = query->only_kept = true;
    query->answer = then(&finder::on_checked);
    call_->of.read_log(std::move(query));
  }

  void on_checked(const log_page& x) {
    const auto index = page_.candidates[checked_++].index;
    // A group that this node cannot read may have the message.
    call_->stale = call_->stale || x.cursors.front().applied == 0;
    if (!x.messages.empty() && x.messages.front().index == index)
      add_message(x.messages.front().channel, x.messages.front().stored);
    check_next();
  }

  /// The committed entry can differ from the row that the scan has read.
  void add_message(const channel_key& channel, const stored_message& x) {
    const auto by_id = x.body.message_id == id_;
    const auto expires = static_cast<std::int64_t>(expiry_of(x));
    if (!by_id && x.body.client_msg_no != text_)
      return;
    if (by_id) {
      page_.next.reset();
      page_.progress = 1;
    }
    if (call_->of.config->retention.expire_on && expires != 0
        && expires <= clock_pair::read().wall_ms)
      return;
    rows_.push_back({"message", spell(channel), std::to_string(x.seq),
                     std::to_string(x.body.message_id), unless_zero(x.time),
                     std::string{x.body.from_uid},
                     std::string{x.body.client_msg_no}});
  }

  void finish() {
    const auto next
      = page_.next ? spell_scan_cursor(call_->of.node, *page_.next) : "";
    table res;
    res.facts
      = {{"scanned", std::to_string(page_.rows_read), kind::number},
         {"searched_to", unless_zero(page_.reached_ms), kind::time},
         {"progress", with_one_decimal(page_.next ? page_.progress * 100 : 100),
          kind::percent},
         {"next", next}};
    res.columns = {{"kind"},
                   {"name"},
                   {"seq", kind::number},
                   {"message_id"},
                   {"time", kind::time},
                   {"from"},
                   {"number"}};
    res.rows = std::move(rows_);
    if (page_.next)
      res.notes.push_back("To search more messages, repeat the command with "
                          "--after "
                          + next);
    call_->finish(std::move(res));
  }

  message_call_ptr call_;
  std::string text_;
  /// The kind that the prefix of the argument names. Empty for all kinds.
  std::string_view only_;
  message_id id_ = 0;
  message_scan_page page_;
  std::size_t checked_ = 0;
  std::vector<std::vector<std::string>> rows_;
};

} // namespace

void add_find_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "find";
  x.usage = "[user:|channel:|message:]TEXT";
  x.sentence = "Find a user, a channel, or a message by its id or its client "
               "message number";
  x.example = "find u1";
  x.arguments_min = x.arguments_max = 1;
  x.options = {{"after", option::type::text, 1, 100,
                "Continue the search for messages from this cursor"}};
  x.run = [of](const request& asked, const reply_ptr<table>& answer) {
    std::make_shared<finder>(
      std::make_shared<message_call>(message_call{of, asked, answer}))
      ->begin();
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
