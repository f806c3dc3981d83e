#include "actors/services/notices/notice_service.hpp"

#include "messages/metrics/counter.hpp"

#include <stop_token>
#include <utility>

namespace jindou::actors {

namespace {

/// With several senders, a notice that needs many reads delays no other one.
constexpr std::size_t notice_senders_max = 4;

/// The applier reads for this many notices of marks in less than a millisecond.
constexpr std::size_t notices_at_once = 32;

} // namespace

/// Drops the changes that have no receiver here, and passes the others to the
/// thread. It uses the service only on that thread, which ends before it.
class notice_service::inlet final
    : public chat_change_listener,
      public std::enable_shared_from_this<notice_service::inlet> {
public:
  explicit inlet(notice_service& to)
      : service_(to),
        gate_(to.loop_.gate()),
        sessions_(to.ports_.sessions),
        stats_(to.ports_.stats) {
    // nop
  }

  void on_changes(std::vector<chat_change> all) override {
    std::erase_if(all, [this](const chat_change& x) {
      return x.uid.empty() ? sessions_->session_count() == 0
                           : !sessions_->contains(x.uid);
    });
    if (all.empty())
      return;
    if (waiting_ >= changes_max) {
      stats_->add(counter::notices_dropped, all.size());
      return;
    }
    waiting_ += all.size();
    gate_->post([self = shared_from_this(), some = std::move(all)]() mutable {
      self->waiting_ -= some.size();
      self->service_.add(std::move(some));
    });
  }

private:
  notice_service& service_;
  std::shared_ptr<loop_gate> gate_;
  std::shared_ptr<const session_table> sessions_;
  metrics_ptr stats_;
  std::atomic<std::size_t> waiting_{0};
};

notice_service::notice_service(node_port& node, notice_ports ports)
    : ports_(std::move(ports)),
      loop_(node),
      inlet_(std::make_shared<inlet>(*this)),
      thread_([this](const std::stop_token& stop) {
        loop_.idle_until(notice_schedule::clock::time_point::max(), stop);
      }) {
  // nop
}

std::shared_ptr<chat_change_listener> notice_service::listener() const {
  return inlet_;
}

bool notice_service::is_known_to_all(const chat_change& x) {
  const auto causer = expected_.take(x);
  if (!causer)
    return false;
  std::vector<session_ptr> all;
  ports_.sessions->append_sessions(x.uid, all);
  return all.size() == 1 && all.front()->id() == *causer;
}

void notice_service::add(std::vector<chat_change> all) {
  const auto now = notice_schedule::clock::now();
  for (auto& x : all)
    if (!is_known_to_all(x) && !schedule_.add(std::move(x), now))
      ports_.stats->add(counter::notices_dropped);
  start_senders();
}

void notice_service::start_senders() {
  if (senders_ == notice_senders_max)
    return;
  ++senders_;
  loop_.start(send_due());
}

/// A change of another kind than marks can take long, so none follows it.
std::vector<chat_change> notice_service::take_due() {
  std::vector<chat_change> res;
  const auto now = notice_schedule::clock::now();
  while (auto next = schedule_.take(now)) {
    res.push_back(*std::move(next));
    if (res.size() == notices_at_once || !is_caused_by_marks(res.back()))
      break;
  }
  return res;
}

waiting<void> notice_service::send_due() {
  for (auto some = take_due(); !some.empty(); some = take_due()) {
    auto call = loop_.call();
    call.tolerate_lag({});
    co_await send_notices(call, ports_, std::move(some));
  }
  --senders_;
  plan_wake_up();
}

/// One timer is enough, because intervals end in the order of their starts.
void notice_service::plan_wake_up() {
  const auto when = schedule_.next_time();
  if (!when || std::exchange(wakes_up_, true))
    return;
  loop_.gate()->post_after(*when - notice_schedule::clock::now(), [this] {
    wakes_up_ = false;
    start_senders();
  });
}

} // namespace jindou::actors
