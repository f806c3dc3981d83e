#include "actors/http/webhooks/notify/skipped_list.hpp"

#include "actors/http/api/json/message_json.hpp"
#include "actors/http/webhooks/notify/rejection.hpp"
#include "actors/http/webhooks/notify/stored_text.hpp"
#include "actors/log.hpp"
#include "messages/metrics/counter.hpp"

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

skipped_list::skipped_list(const feed_services& services,
                           std::vector<group_id> groups,
                           std::vector<hook> enabled)
    : services_(services),
      groups_(std::move(groups)),
      enabled_(std::move(enabled)) {
  // nop
}

void skipped_list::read_value(const std::vector<group_id>& groups,
                              const char* name,
                              std::function<void(std::vector<log_cursor>)> f) {
  auto x = std::make_shared<log_page_request>();
  x->page.cursors.reserve(groups.size());
  for (auto group : groups)
    x->page.cursors.push_back({.group = group, .wanted = false});
  x->value_name = name;
  x->answer = services_.reply_to<log_page>(
    [unread = x->page.cursors, f = std::move(f)](const result<log_page>& page) {
      f(page ? page->cursors : unread);
    });
  services_.read_log(std::move(x));
}

void skipped_list::read(const std::vector<group_id>& groups,
                        std::function<void(parts)> f) {
  auto combine = [f = std::move(f)](const std::vector<log_cursor>& removed,
                                    const std::vector<log_cursor>& entries) {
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
    f(std::move(res));
  };
  read_value(groups, skipped_removed_name,
             [this, groups, combine](const std::vector<log_cursor>& removed) {
               read_value(groups, skipped_entries_name,
                          std::bind_front(combine, removed));
             });
}

void skipped_list::add(group_id group, skipped_message x,
                       std::function<void(bool)> done) {
  if (std::exchange(adding_, true))
    return done(false);
  auto finish = [this, done = std::move(done)](bool stored) {
    adding_ = false;
    done(stored);
  };
  read({group}, [this, group, x = std::move(x), finish](parts found) {
    if (!found.front().readable || !services_.leads(group))
      return finish(false);
    auto& all = found.front().entries;
    // After a crash, the same message can be skipped a second time.
    std::erase_if(all, [&](const auto& one) { return one.id == x.id; });
    all.push_back(x);
    services_.put_value(
      group, skipped_entries_name, encode_newest(all),
      services_.reply_to<void>([finish](result<void> outcome) {
        finish(static_cast<bool>(outcome));
      }));
  });
}

// -- shell commands -----------------------------------------------------------

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees it
void skipped_list::run(const skipped_request& x) {
  if (x.what == skipped_request::action::list)
    return read(groups_, [x](parts found) {
      auto report = select(found, x.id);
      for (const auto& one : found)
        report.messages.insert(report.messages.end(), one.entries.begin(),
                               one.entries.end());
      x.answer->answer(std::move(report));
    });
  if (job_)
    return x.answer->answer(errc::busy);
  job_ = std::make_unique<job>(job{x});
  read(groups_, [this](parts found) {
    job_->report = select(found, job_->request.id);
    job_->left = std::move(found);
    advance();
  });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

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

/// Starts the next step of the job. Each step calls this function when it ends.
void skipped_list::advance() {
  if (job_->left.empty()) {
    auto ended = std::exchange(job_, nullptr);
    return ended->request.answer->answer(std::move(ended->report));
  }
  const auto& entries = job_->left.front().entries;
  if (job_->next_entry == entries.size())
    return finish_part();
  if (job_->request.what == skipped_request::action::drop)
    return note("dropped", true);
  resend(entries[job_->next_entry]);
}

/// Stores which entries of the current group the job has removed.
void skipped_list::finish_part() {
  auto ended = std::move(job_->left.front());
  job_->left.pop_front();
  job_->next_entry = 0;
  if (!std::exchange(job_->changed, false))
    return services_.run([this] { advance(); });
  services_.put_value(ended.group, skipped_removed_name,
                      std::move(ended.removed),
                      services_.reply_to<void>([this](result<void> outcome) {
                        job_->report.groups_unsaved += outcome ? 0 : 1;
                        advance();
                      }));
}

/// Reads the message from the history of its channel, which hides messages that
/// are purged or have expired.
void skipped_list::resend(const skipped_message& x) {
  auto which = notify_hook_of(x.channel, *services_.config);
  if (std::ranges::count(enabled_, which) == 0)
    return note("webhook is off", false);
  if (job_->halted)
    return note("not tried", false);
  services_.read_history(
    {x.channel, x.seq, x.seq, 1, history_range::order::oldest},
    services_.reply_to<history>(
      [this, x](const result<history>& found) { post(x, found); }));
}

void skipped_list::post(const skipped_message& x,
                        const result<history>& found) {
  if (!found || !found->missing.empty())
    return note("unreadable", false);
  if (found->messages.empty() || found->messages[0].body.message_id != x.id)
    return note("removed", true);
  auto done = [this](const response& answer) {
    if (answer.taken()) {
      services_.stats->add(counter::webhook_reports);
      return note("sent", true);
    }
    job_->halted = is_outage(answer);
    note(answer.summary(), false);
  };
  services_.post(notify_hook_of(x.channel, *services_.config),
                 '[' + http::message_json(x.channel, found->messages[0]) + ']',
                 std::move(done));
}

/// Records the outcome for the current entry, and continues with the next one.
void skipped_list::note(std::string outcome, bool removed) {
  auto& from = job_->left.front();
  auto& x
    = job_->report.messages.emplace_back(from.entries[job_->next_entry++]);
  x.outcome = std::move(outcome);
  if (removed) {
    from.removed += std::to_string(x.id) + ' ';
    job_->changed = true;
  } else {
    ++job_->report.failed;
  }
  services_.run([this] { advance(); });
}

} // namespace jindou::actors::webhooks
