#pragma once

#include "actors/http/webhooks/event_loop.hpp"
#include "actors/http/webhooks/hook.hpp"
#include "actors/recording/webhook_state.hpp"
#include "messages/log/log_page.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

namespace jindou::actors::webhooks {

/// All that feeds know of their node, of time and of the back end.
struct feed_services {
  shared_options config;
  metrics_ptr stats;
  node_id node = 1;
  /// Wall clock, milliseconds since 1970: for the age of a message.
  std::function<std::int64_t()> now_ms;
  std::function<std::int64_t()> steady_ms;
  /// Whether this node is the one that reports for a group.
  std::function<bool(group_id)> leads;
  std::function<void(log_page_request_ptr)> read_log;
  /// Has a group replicate a named value.
  std::function<void(group_id, std::string name, std::string value,
                     reply_ptr<void>)>
    put_value;
  /// Reads at most `limit` subscribers behind a uid.
  std::function<void(channel_key, std::string after, std::size_t limit,
                     reply_ptr<std::vector<list_member>>)>
    read_subscribers;
  /// Rises when the lists of a channel change.
  std::function<std::uint64_t(const channel_key&)> version_of;
  /// Whether a user has a master device on line, on any node.
  std::function<bool(std::string_view)> has_master;
  /// To the thread of the feeds, in which `post` responds, too.
  executor run;
  post_fun post;

  /// Makes a reply that is heard in that thread.
  template <class T, class F>
  reply_ptr<T> reply_to(F f) const {
    return make_reply<T>([to = run, heard = std::move(f)](result<T> x) {
      to([heard, got = std::move(x)]() mutable { heard(std::move(got)); });
    });
  }
};

/// Makes the requests of one hook. One thread; acts by `feed_services` alone.
class feed {
public:
  virtual ~feed() = default;

  /// Does what is due. Called behind every answer, and as time passes.
  /// `stopping`: gathers nothing any more, and leaves in the log what is there.
  virtual void step(bool stopping) = 0;

  /// Whether what the first message needs has been done.
  virtual bool started() const = 0;

  /// Whether a stop has nothing to wait for.
  virtual bool drained() const = 0;

  virtual webhook_backlog backlog() const {
    return {};
  }
};

/// How often feeds look for new entries. Nobody tells them of one, so that the
/// way of a SEND is the same with webhooks and without.
constexpr std::int64_t poll_interval_ms = 100;

} // namespace jindou::actors::webhooks
