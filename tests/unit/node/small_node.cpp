#include "tests/unit/node/small_node.hpp"

#include "cluster/slot_table.hpp"
#include "messages/scheduling/parallel_parts.hpp"
#include "storage/log/log_writer.hpp"
#include "storage/log/readers/reader_actor.hpp"
#include "storage/state/applier/applier.hpp"
#include "storage/state/applier/applier_team.hpp"
#include "tests/support/edit_options.hpp"

#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <gtest/gtest.h>

#include <chrono>
#include <thread>
#include <utility>

namespace jindou::test {

namespace {

constexpr std::uint32_t data_groups = 4;

/// Waits for one answer and hands it to a future.
struct waiting {
  static constexpr const char* name = "waiting";
  std::promise<result<outcomes>> answer;
};

proposer_actor::behavior_type
wait_for_answer(proposer_actor::stateful_pointer<waiting> self,
                std::shared_ptr<std::promise<result<outcomes>>> answer) {
  return {[self, answer](const applied_ptr& x) {
    if (x->error != errc::none)
      answer->set_value(x->error);
    else
      answer->set_value(x->results);
    self->quit();
  }};
}

} // namespace

small_node::config::config() {
  set("scheduler.policy", caf::atom("sharing"));
  set("scheduler.max-threads", 1);
}

small_node::small_node(const std::string& folder,
                       std::function<std::uint64_t()> now, small_disk disk,
                       std::size_t appliers)
    : now_(std::move(now)),
      disk_(std::move(disk)),
      system_(std::make_unique<caf::actor_system>(config_)),
      appliers_(appliers) {
  spawn_all(folder);
}

small_node::~small_node() {
  if (!ended_)
    end(!failed_);
  system_ = nullptr;
  // An actor that has ended may still be on its way out of its thread.
  while (!store_.expired())
    std::this_thread::yield();
}

storage::store_options
small_node::store_options_of(const std::string& folder) const {
  storage::store_options x;
  x.dir = folder;
  x.vfs = disk_.vfs;
  test::edit(x.config)->storage.reserve_bytes = 0;
  test::edit(x.config)->storage.free_bytes_min = 0;
  test::edit(x.config)->cluster.groups = data_groups;
  return x;
}

void small_node::on_disk_failed(const storage::error& why) {
  if (!disk_.may_fail) {
    std::fprintf(stderr, "store failed: %s\n", why.context.c_str());
    std::abort();
  }
  std::call_once(first_failure_, [&] {
    failure_ = std::string{to_string(why.what)} + ": " + why.context;
    failed_ = true;
  });
}

void small_node::spawn_all(const std::string& folder) {
  report_ = std::make_shared<storage::start_report>();
  auto fatal = [this](const storage::error& why) { on_disk_failed(why); };
  auto opened = storage::log_store::open(store_options_of(folder), *report_);
  if (!opened)
    return fatal(opened.error());
  auto store = std::make_shared<storage::log_store>(std::move(*opened));
  store_ = store;
  writer_ = system_->spawn<caf::detached>(
    storage::log_writer,
    storage::log_writer_options{std::move(store), metrics_, fatal,
                                store_options_of(folder).config});
  auto reader = storage::reader::open(store_options_of(folder));
  if (!reader)
    return fatal(reader.error());
  readers_.push_back(system_->spawn<caf::detached>(
    storage::reading,
    storage::reader_options{
      std::make_shared<storage::reader>(std::move(*reader)), metrics_, fatal}));
  spawn_appliers(folder);
  spawn_host();
}

void small_node::spawn_appliers(const std::string& folder) {
  storage::applier_options applying;
  applying.state.path = folder + "/store.db";
  applying.state.vfs = disk_.vfs;
  applying.report = report_;
  applying.groups = std::make_shared<storage::group_map>(
    cluster::slot_table::initial(data_groups).groups_of_slots());
  applying.cache_validity = std::make_shared<cache_validity>();
  applying.counters = metrics_;
  applying.writer = writer_;
  applying.readers = readers_;
  test::edit(applying.config)->storage.cut_age = std::chrono::milliseconds{20};
  test::edit(applying.config)->storage.fold_age
    = std::chrono::milliseconds{100};
  applying.fatal = [this](const storage::error& why) { on_disk_failed(why); };
  applying.team = storage::applier_team::make(applying, appliers_.size());
  for (; applying.number < appliers_.size(); ++applying.number)
    appliers_[applying.number]
      = system_->spawn<caf::detached>(storage::applier, applying);
}

const applier_actor& small_node::applier_of(group_id group) const {
  return appliers_[applier_of_group(group, appliers_.size())];
}

void small_node::spawn_host() {
  cluster::raft_host_options hosting;
  for (const auto& x : report_->replicas) {
    if (!x.healthy())
      return on_disk_failed(
        {storage::fault::corrupt, 0, 0, x.quarantine_reason});
    cluster::restored_group group{storage::restored_of(x), {}};
    for (const auto& t : x.tail)
      group.tail.push_back({t.entry, t.pos});
    hosting.groups.push_back(std::move(group));
  }
  status_ = std::make_shared<cluster::host_status>();
  hosting.writer = writer_;
  for (group_id g = 0; g <= data_groups; ++g)
    hosting.appliers.push_back(applier_of(g));
  hosting.limits.appliers = appliers_.size();
  hosting.metrics = metrics_;
  hosting.now = now_;
  hosting.status = status_;
  host_ = system_->spawn<caf::detached>(cluster::raft_host, hosting);
  while (status_->ready_groups <= data_groups && !failed_)
    std::this_thread::yield();
}

// -- proposals ----------------------------------------------------------------

group_id small_node::group_of(const channel_key& channel) const {
  auto slot = slot_of(hash_of_channel(channel.type, channel.id));
  return cluster::slot_table::initial(data_groups).group_of(slot);
}

std::future<result<outcomes>>
small_node::propose(const channel_key& channel,
                    const std::vector<command::any>& what) {
  return send(group_of(channel), what);
}

std::future<result<outcomes>>
small_node::send(group_id group, const std::vector<command::any>& what) {
  auto answer = std::make_shared<std::promise<result<outcomes>>>();
  auto res = answer->get_future();
  auto p = std::make_shared<jindou::propose>();
  p->group = group;
  p->from = system_->spawn(wait_for_answer, answer);
  p->block = std::make_shared<byte_vector>();
  for (const auto& x : what) {
    EXPECT_EQ(command::encode(x, *p->block), errc::none);
    p->ends.push_back(static_cast<std::uint32_t>(p->block->size()));
  }
  caf::anon_send(host_, std::move(p));
  return res;
}

result<outcomes> small_node::put(group_id group, const command::any& what) {
  return send(group, {what}).get();
}

// -- reads --------------------------------------------------------------------

template <class T, class Message>
result<T> small_node::ask(group_id group, std::shared_ptr<Message> what) {
  std::promise<result<T>> answer;
  auto res = answer.get_future();
  what->answer
    = make_reply<T>([&](result<T> x) { answer.set_value(std::move(x)); });
  caf::anon_send(applier_of(group), std::move(what));
  return res.get();
}

result<history> small_node::read(const channel_key& channel,
                                 const std::string& own_of) {
  auto what = std::make_shared<history_request>();
  what->range.channel = channel;
  what->range.limit = limits::history_rows_max;
  what->range.which = history_range::order::oldest;
  what->range.own_of = own_of;
  return ask<history>(group_of(channel), std::move(what));
}

result<channel_view> small_node::view(const channel_key& channel) {
  auto what = std::make_shared<fetch_channel>();
  what->channel = channel;
  return ask<channel_view>(group_of(channel), std::move(what));
}

result<user_view> small_node::view(const std::string& uid, int device_flag) {
  auto what = std::make_shared<fetch_user>();
  what->uid = uid;
  what->device_flag = device_flag;
  const auto group = cluster::slot_table::initial(data_groups)
                       .group_of(slot_of(hash_of_user(uid)));
  return ask<user_view>(group, std::move(what));
}

// -- the end ------------------------------------------------------------------

void small_node::stop() {
  end(true);
}

void small_node::kill() {
  end(false);
}

void small_node::end(bool in_order) {
  ended_ = true;
  caf::scoped_actor self{*system_};
  auto why
    = in_order ? caf::exit_reason::user_shutdown : caf::exit_reason::kill;
  auto end_of = [&](auto& x) {
    if (!x)
      return;
    self->monitor(x);
    self->send_exit(x, why);
    x = nullptr;
    self->receive([](const caf::down_msg&) {});
  };
  end_of(host_);
  for (auto& x : appliers_)
    end_of(x);
  end_of(writer_);
  for (auto& x : readers_)
    end_of(x);
  readers_.clear();
}

} // namespace jindou::test
