#pragma once

#include "actors/basics/control_state/system_accounts.hpp"
#include "actors/http/api/http_options.hpp"
#include "actors/node_api/node_port.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/actors.hpp"
#include "messages/catalog/command.hpp"
#include "messages/catalog/look_up.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::http::test {

/// Plays the pools: keeps what it was given and answers as it was told.
class fake_node : public node_port {
public:
  using proposal = std::pair<group_id, command::any>;

  fake_node() : fake_node(std::make_shared<slot_map>()) {
    // nop
  }

  /// Lets the API use this node.
  void serve(http_options& to) {
    to.port = this;
    to.node.online
      = actors::online_users{{std::shared_ptr<void>{}, &sessions}, nullptr};
  }

  void ask_applier(look_up_ptr x) override {
    if (!intercept(*x))
      std::visit([this](auto& query) { on_fetch(query); }, x->what);
  }

  void propose(propose_ptr x, reply_ptr<applied_list> answer) override {
    std::lock_guard guard{mx};
    longest_proposal = std::max(longest_proposal, x->ends.size());
    std::uint32_t begin = 0;
    for (auto end : x->ends) {
      auto rec = byte_span{*x->block}.subspan(begin, end - begin);
      proposals.emplace_back(x->group, *command::decode(rec));
      begin = end;
    }
    if (proposal_error == errc::none)
      answer->answer(applied_list(x->ends.size()));
    else
      answer->answer(proposal_error);
  }

  void deliver_user(const user_delivery_ptr& x) override {
    on_user(x);
  }

  void deliver_channel(const channel_delivery_ptr& x) override {
    on_channel(x);
  }

  void search(text_search&& x) override {
    const std::scoped_lock guard{mx};
    for (const auto& one : x.query.channels)
      searched.push_back(one.channel);
    x.answer->answer(text_hits{});
  }

  /// That of a single node, unless a test adds a barrier.
  std::shared_ptr<slot_map> map;
  /// Returns true if the test has answered a query itself.
  std::function<bool(look_up&)> intercept = [](look_up&) { return false; };

  // -- what it says
  // ----------------------------------------------------------------------
  /// Answer to every delivery; `lost` drops it unanswered.
  errc delivery_error = errc::none;
  /// What apply says of the commands of an order.
  errc applied_error = errc::none;
  /// What the channel says of a message.
  errc verdict = errc::none;
  /// Answer to a fetch.
  errc fetch_error = errc::none;
  /// Answer to every proposal for a user.
  errc proposal_error = errc::none;
  /// Keeps deliveries and fetches instead of answering.
  bool silent = false;
  std::map<channel_key, channel_view> views;
  /// Places of the last messages of channels.
  std::map<channel_key, std::uint64_t> places;
  /// Allow lists.
  std::map<channel_key, std::vector<list_member>> allowed;
  history stored;
  /// Of `stored`, those of one channel, if there are any.
  std::map<channel_key, history> stored_in;
  /// Of everybody, by kind.
  std::map<std::uint8_t, std::vector<conversation_view>> conversations;
  /// A test with very many saves the sorting for each page.
  bool conversations_are_sorted = false;
  /// The channels that the users have left. They subscribe to all others.
  std::set<channel_key> left;
  /// The label lists of groups.
  std::map<channel_key, std::string> labels;
  /// Device records: uid and flag.
  std::set<std::pair<std::string, int>> devices;
  /// The values of Raft group 0.
  control_values control;
  /// Who is on line.
  session_table sessions;
  /// A longer history is too large.
  std::uint32_t rows_readable = limits::history_rows_max;

  // -- what it was given
  // ----------------------------------------------------------------------
  std::mutex mx;
  std::vector<user_delivery_ptr> users;
  std::vector<channel_delivery_ptr> channels;
  std::vector<fetch_channel_ptr> fetches;
  /// The most channels that were looked up at once.
  std::size_t longest_look = 0;
  /// The number of channels whose subscribers were looked up.
  std::size_t access_checks = 0;
  /// The number of rows in the responses to all `fetch_conversations`.
  std::size_t conversations_read = 0;
  /// The channels of all searches.
  std::vector<channel_key> searched;
  /// The number of channels in all `fetch_labels`.
  std::size_t label_lookups = 0;
  std::vector<proposal> proposals;
  std::size_t longest_proposal = 0;
  system_accounts accounts;

  const channel_order& order(std::size_t i = 0) {
    return std::get<channel_order>(channels.at(i)->content);
  }

  const submit_batch& submitted_batch(std::size_t i = 0) {
    return std::get<submit_batch>(channels.at(i)->content);
  }

private:
  explicit fake_node(const std::shared_ptr<slot_map>& slots)
      : node_port(slots), map(slots) {
    map->cache_validity = std::make_shared<cache_validity>();
    for (slot_id slot = 0; slot < limits::slots; ++slot)
      map->group_of[slot] = initial_group_of(slot, limits::data_groups);
    map->groups.resize(limits::data_groups + 1);
  }

  void on_user(user_delivery_ptr x) {
    std::lock_guard guard{mx};
    auto kept = x;
    users.push_back(kept);
    if (silent)
      return;
    auto& event = kept->content.events.at(0);
    auto* token = std::get_if<set_token>(&event);
    auto& to = token ? token->answer : std::get<end_sessions>(event).answer;
    if (delivery_error == errc::none)
      to->answer({});
    kept->answer(delivery_error);
  }

  void on_channel(channel_delivery_ptr x) {
    std::lock_guard guard{mx};
    channels.push_back(x);
    if (silent)
      return;
    if (delivery_error == errc::lost) {
      channels.back() = nullptr; // the last reference is the argument
      return;
    }
    if (delivery_error == errc::none)
      std::visit([this](auto& batch) { fill(batch); }, x->content);
    x->answer(delivery_error);
  }

  void on_fetch(fetch_channel& x) {
    std::lock_guard guard{mx};
    if (silent)
      return fetches.push_back(std::make_shared<fetch_channel>(x));
    if (fetch_error != errc::none)
      x.answer->answer(fetch_error);
    else
      x.answer->answer(view_of(x));
  }

  void on_fetch(fetch_conversations& x) {
    std::lock_guard guard{mx};
    if (fetch_error != errc::none)
      return x.answer->answer(fetch_error);
    constexpr auto key = &conversation_view::channel;
    const auto* all = &conversations[x.kind];
    std::vector<conversation_view> sorted;
    if (!conversations_are_sorted) {
      sorted = *std::exchange(all, &sorted);
      std::ranges::sort(sorted, {}, key);
    }
    const auto first = std::ranges::upper_bound(*all, x.after, {}, key);
    std::vector<conversation_view> page;
    for (const auto& channel : x.only)
      std::ranges::copy(std::ranges::equal_range(*all, channel, {}, key),
                        std::back_inserter(page));
    for (auto i = first; i != all->end() && page.size() < x.limit; ++i)
      page.push_back(*i);
    conversations_read += page.size();
    x.answer->answer(std::move(page));
  }

  void on_fetch(fetch_ends& x) {
    std::lock_guard guard{mx};
    if (fetch_error != errc::none)
      return x.answer->answer(fetch_error);
    longest_look = std::max(longest_look, x.channels.size());
    std::vector<channel_end> ends;
    for (auto& key : x.channels)
      ends.push_back({views[key].last_seq, places[key]});
    x.answer->answer(std::move(ends));
  }

  void on_fetch(fetch_members& x) {
    std::lock_guard guard{mx};
    if (silent)
      return unanswered_.push_back(x.answer);
    std::vector<list_member> page;
    for (auto& one : allowed[x.channel])
      if (one.uid > x.after && page.size() < x.limit)
        page.push_back(one);
    x.answer->answer(std::move(page));
  }

  void on_fetch(history_request& x) {
    std::lock_guard guard{mx};
    fill(x);
  }

  void on_fetch(fetch_user& x) {
    std::lock_guard guard{mx};
    user_view view;
    if (devices.contains({x.uid, x.device_flag}))
      view.asked_device = user_view::device{};
    for (const auto& [uid, flag] : devices)
      if (x.with_tokens && uid == x.uid)
        view.token_flags.push_back(static_cast<std::uint8_t>(flag));
    x.answer->answer(view);
  }

  void on_fetch(fetch_control& x) {
    std::lock_guard guard{mx};
    x.answer->answer(control);
  }

  void on_fetch(fetch_named_values& x) {
    x.answer->answer(std::vector<named_value>{});
  }

  void on_fetch(fetch_access& x) {
    std::lock_guard guard{mx};
    x.answer->answer(access_to(x.channels));
  }

  void on_fetch(fetch_readable& x) {
    x.answer->answer(std::vector<bool>(x.messages.size(), true));
  }

  void on_fetch(fetch_reactions& x) {
    x.answer->answer(message_reactions{{}, x.seqs.size()});
  }

  void on_fetch(fetch_settings& x) {
    x.answer->answer(std::vector<keyed::settings_row>{});
  }

  void on_fetch(fetch_labels& x) {
    const std::scoped_lock guard{mx};
    label_lookups += x.channels.size();
    std::vector<std::string> res;
    for (const auto& key : x.channels)
      res.push_back(labels[key]);
    x.answer->answer(std::move(res));
  }

  void on_fetch(fetch_listed_chats& x) {
    const std::scoped_lock guard{mx};
    access_checks += x.chats.size();
    x.answer->answer(std::vector(x.chats.size(), listed_chat{true}));
  }

  void on_fetch(fetch_member_facts& x) {
    x.answer->answer(member_facts{});
  }

  void on_fetch(fetch_sanctions& x) {
    x.answer->answer(std::vector<sanctioned_user>{});
  }

  void on_fetch(fetch_rows& x) {
    x.answer->answer(std::vector<keyed::row_values>{});
  }

  /// A user who may read a channel is its subscriber, and is on no list.
  void on_fetch(fetch_each<fetch_member_facts>& x) {
    std::lock_guard guard{mx};
    std::vector<member_facts> res(x.queries.size());
    for (std::size_t i = 0; i < res.size(); ++i)
      res[i].subscribed
        = access_to(std::vector{x.queries[i].channel})[0] == errc::none;
    x.answer->answer(res);
  }

  template <class Query>
  void on_fetch(fetch_each<Query>& x) {
    x.answer->answer(std::vector<answer_of<Query>>(x.queries.size()));
  }

  void on_fetch(auto&) {
    ADD_FAILURE() << "the fake node does not know this query";
  }

  std::vector<errc> access_to(const std::vector<channel_key>& all) {
    access_checks += all.size();
    std::vector<errc> res;
    for (const auto& x : all)
      res.push_back(left.contains(x) ? errc::not_subscribed : errc::none);
    return res;
  }

  channel_view view_of(const fetch_channel& x) {
    EXPECT_FALSE(x.with_lists) << "long lists are read page by page";
    return views[x.channel];
  }

  void fill(submit_batch& x) {
    for (auto& item : x.items) {
      item.verdict = verdict;
      item.message_id = 9'007'199'254'740'993ull + next_++;
      item.seq = verdict == errc::none ? next_ : 0;
    }
  }

  void fill(channel_order& x) {
    command::applied one;
    one.error = applied_error;
    if (applied_error == errc::none)
      for (auto& what : x.commands)
        accounts.follow(what);
    x.answer->answer(applied_list(x.commands.size(), one));
  }

  void fill(history_request& x) {
    if (x.range.limit > rows_readable)
      x.answer->answer(errc::too_large);
    else if (auto i = stored_in.find(x.range.channel); i != stored_in.end())
      x.answer->answer(within(i->second, x.range));
    else
      x.answer->answer(stored);
  }

  history within(history all, const history_range& range) {
    all.labels = labels[range.channel];
    for (const auto& x : all.messages)
      if (!range.own_of.empty() && x.body.from_uid == range.own_of
          && x.seq > range.own_above)
        all.own_seq = x.seq;
    std::erase_if(all.messages, [&](auto& x) { return x.seq < range.first; });
    // A row of a list shows the newest messages.
    while (!range.own_of.empty() && all.messages.size() > range.limit)
      all.messages.erase(all.messages.begin());
    if (all.messages.size() > range.limit)
      all.messages.resize(range.limit);
    return all;
  }

  void fill(auto&) {
    ADD_FAILURE() << "back ends are neither sessions nor nodes";
  }

  std::uint64_t next_ = 0;
  std::vector<reply_ptr<std::vector<list_member>>> unanswered_;
};

} // namespace jindou::actors::http::test
