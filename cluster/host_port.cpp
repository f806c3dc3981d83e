#include "cluster/host_port.hpp"

#include "cluster/host.hpp"

#include <utility>

namespace jindou::cluster {

void host_port::link(const peer::link_state& state) {
  post([state](host& to) { to.link(state); });
}

void host_port::receive(peer::batch what) {
  post([batch = std::move(what)](host& to) { to.receive(batch); });
}

void host_port::await(std::shared_ptr<barrier> what) {
  post([asked = std::move(what)](host& to) { to.await(*asked); });
}

void host_port::transfer(group_id group, node_id to, reply_ptr<void> done) {
  post([group, to, answer = std::move(done)](host& x) {
    x.transfer(group, to, answer);
  });
}

void host_port::hand_over(reply_ptr<void> done) {
  post([answer = std::move(done)](host& to) { to.hand_over(answer); });
}

void host_port::change(member_request what, reply_ptr<std::string> done) {
  post([asked = std::move(what), answer = std::move(done)](host& to) {
    to.change(asked, answer);
  });
}

void host_port::learn(member_list_ptr list) {
  post([newer = std::move(list)](host& to) { to.learn(newer); });
}

void host_port::advertise(member_profile_ptr own) {
  post([profile = std::move(own)](host& to) { to.advertise(profile); });
}

std::shared_ptr<const raft_snapshot> host_port::snapshot() const {
  std::lock_guard guard{mutex_};
  if (snapshot_)
    return snapshot_;
  auto res = std::make_shared<raft_snapshot>();
  res->not_ready = "starting";
  return res;
}

void host_port::open(std::function<void()> wake) {
  std::lock_guard guard{mutex_};
  wake_ = std::move(wake);
}

void host_port::close() {
  // The inputs are destroyed after the lock is released, because destroying a
  // pending reply runs the callback of its requester.
  std::vector<input> dropped;
  std::lock_guard guard{mutex_};
  closed_ = true;
  dropped.swap(waiting_);
}

void host_port::post(input what) {
  std::unique_lock guard{mutex_};
  if (closed_)
    return;
  waiting_.push_back(std::move(what));
  auto wakes = waiting_.size() == 1 && wake_;
  // Unlock before waking the actor, because it takes this lock first.
  guard.unlock();
  if (wakes)
    wake_();
}

std::vector<host_port::input> host_port::take() {
  std::lock_guard guard{mutex_};
  return std::exchange(waiting_, {});
}

void host_port::publish(std::shared_ptr<const raft_snapshot> now) {
  std::lock_guard guard{mutex_};
  snapshot_.swap(now);
}

} // namespace jindou::cluster
