#include "tests/whole_cluster/deletion/service_port.hpp"

#include "actors/pools/proposals.hpp"
#include "messages/catalog/command.hpp"

#include <stdexcept>
#include <utility>
#include <variant>
#include <vector>

namespace jindou::whole {

namespace {

/// Returns the command that a service with the bug `how` proposes for `x`.
command::any spoiled_command(defect how, command::any x) {
  using namespace command;
  control_drop nothing{"nothing"};
  auto* hide = std::get_if<messages_hide>(&x);
  const auto is_policy = hide != nullptr && hide->to != 0;
  if (how == defect::retention_hides_one_more && is_policy)
    ++hide->to;
  if (how == defect::retention_hides_nothing && is_policy)
    return nothing;
  if (how == defect::retention_keeps_the_log
      && op_of(x) == log_trim::declared.code)
    return nothing;
  if (const auto* left = std::get_if<sender_drop>(&x);
      how == defect::erasure_purges_groups && left != nullptr)
    return messages_hide{left->channel, 0, {}};
  if (auto* removal = std::get_if<members_remove>(&x);
      how == defect::erasure_takes_another_user && removal != nullptr)
    removal->uids.emplace_back("ben");
  if (how == defect::repairs_add_nothing
      && op_of(x) == conversation_put::declared.code)
    return nothing;
  return x;
}

propose_ptr spoiled_proposal(defect how, const propose& x) {
  std::vector<command::any> all;
  std::uint32_t begin = 0;
  for (const auto end : x.ends) {
    const auto rec = byte_span{*x.block}.subspan(begin, end - begin);
    all.push_back(spoiled_command(how, *command::decode(rec)));
    begin = end;
  }
  return *actors::proposal_of(x.group, all);
}

void hide_live_holds(fetch_each<fetch_holds>& query) {
  using pages = std::vector<std::vector<file_hold>>;
  query.answer = make_reply<pages>([to = query.answer](result<pages> found) {
    if (found)
      for (auto& page : *found)
        std::erase_if(page, [](const file_hold& x) { return x.keeps_file(); });
    to->answer(std::move(found));
  });
}

} // namespace

service_port::service_port(timeline& time, surroundings& around,
                           slot_map_ptr slots, actors::node_port& node)
    : node_port(std::move(slots)), time_(time), around_(around), node_(node) {
  // nop
}

bool service_port::fails(std::uint64_t one_in) const {
  return around_.has_failures && time_.one_in(one_in);
}

void service_port::throw_at_times(std::uint64_t one_in) const {
  if (fails(one_in))
    throw std::runtime_error{"a simulated exception"};
}

void service_port::ask_applier(look_up_ptr query) {
  throw_at_times(500);
  if (auto* holds = std::get_if<fetch_each<fetch_holds>>(&query->what);
      holds != nullptr && around_.broken == defect::sweeper_misses_holds)
    hide_live_holds(*holds);
  node_.ask_applier(std::move(query));
}

void service_port::propose(propose_ptr records,
                           reply_ptr<actors::applied_list> answer) {
  throw_at_times(40);
  if (around_.broken != defect::none)
    records = spoiled_proposal(around_.broken, *records);
  node_.propose(std::move(records), std::move(answer));
  throw_at_times(40);
}

void service_port::deliver_channel(const channel_delivery_ptr& x) {
  throw_at_times(20);
  auto& order = std::get<channel_order>(x->content);
  for (auto& one : order.commands)
    one = spoiled_command(around_.broken, one);
  if (around_.broken == defect::erasure_keeps_memberships)
    order.answer->answer(actors::applied_list{});
  else
    node_.deliver_channel(x);
  throw_at_times(20);
}

result<void, std::string> service_port::remove(const std::string& key) const {
  if (fails(8))
    return std::string{"the bucket is down"};
  if (around_.broken != defect::sweeper_leaves_files
      && around_.bucket.erase(key) != 0)
    around_.on_deletion(key);
  throw_at_times(8);
  return {};
}

actors::file_store_access service_port::bucket() {
  return {
    [this](const std::string& key) { return !around_.bucket.contains(key); },
    [this](const std::string& key) { return remove(key); }};
}

} // namespace jindou::whole
