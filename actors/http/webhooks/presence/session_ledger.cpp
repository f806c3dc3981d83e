#include "actors/http/webhooks/presence/session_ledger.hpp"

#include <iterator>

namespace jindou::actors::webhooks {

/// Runs `change`, which modifies the sessions of `uid`.
template <class F>
void session_ledger::edit(std::string_view uid, const F& change) {
  auto had = has_master(uid);
  change();
  if (on_master_change && has_master(uid) != had)
    on_master_change(uid, had);
}

void session_ledger::apply_own(const online_change& x) {
  if (x.online)
    return add(x.uid, {x.device}, x.device_id, duty::this_node);
  auto i = rows_.find(session_key_view{x.uid, x.device.connection});
  if (i != rows_.end())
    remove(i, duty::this_node, x.end);
}

void session_ledger::apply_update(node_id from, const presence_update& x) {
  auto& peer = peers_[from];
  if (x.begins_list) {
    ++peer.list;
    peer.grace_end_ms = INT64_MAX;
  }
  for (auto& change : x.changes) {
    auto* login = std::get_if<presence_row>(&change);
    if (login != nullptr && login->device.node() == from
        && rows_.size() < sessions_max)
      add(login->uid, {login->device, peer.list}, login->device_id,
          peer.lost ? duty::unknown : duty::other_node);
    auto* gone = std::get_if<presence_gone>(&change);
    if (gone != nullptr && online_device{gone->connection}.node() == from)
      apply_logout(*gone);
  }
  if (x.ends_list) {
    peer.lost = false;
    remove_unlisted(from);
  }
}

void session_ledger::link_down(node_id node) {
  auto peer = peers_.find(node);
  if (peer == peers_.end() || peer->second.grace_end_ms != INT64_MAX)
    return;
  peer->second.grace_end_ms = now_ms_ + grace_ms;
  for (auto& x : rows_)
    if (x.second.device.node() == node)
      edit(x.first.first, [&x] { x.second.linked = false; });
}

void session_ledger::advance(std::int64_t now_ms) {
  now_ms_ = now_ms;
  for (auto* all : {&logouts_, &orphans_})
    while (!all->empty() && all->front().at_ms < now_ms - logout_memory_ms)
      all->pop_front();
  for (auto& [node, x] : peers_)
    if (now_ms >= x.grace_end_ms)
      lose(node);
}

std::vector<online_device> session_ledger::devices(std::string_view uid) const {
  std::vector<online_device> res;
  for (auto i = rows_.lower_bound(session_key_view{uid, 0});
       i != rows_.end() && i->first.first == uid; ++i)
    res.push_back(i->second.device);
  return res;
}

std::vector<online_session> session_ledger::sessions_of(node_id node) const {
  std::vector<online_session> res;
  for (const auto& [key, x] : rows_)
    if (x.device.node() == node)
      res.push_back({key.first, x.device, x.device_id});
  return res;
}

void session_ledger::repeat_orphans() const {
  for (const auto& x : orphans_)
    on_change(change_of(x.session, false), duty::unknown);
}

bool session_ledger::has_master(std::string_view uid) const {
  for (auto i = rows_.lower_bound(session_key_view{uid, 0});
       i != rows_.end() && i->first.first == uid; ++i)
    if (i->second.linked
        && (counts_slaves || i->second.device.counts_as_online()))
      return true;
  return false;
}

void session_ledger::add(std::string_view uid, row x,
                         std::string_view device_id, duty whose) {
  if (keeps_device_ids)
    x.device_id = device_id;
  auto is_new = false;
  edit(uid, [&] {
    is_new
      = rows_.insert_or_assign(session_key{uid, x.device.connection}, x).second;
  });
  if (is_new)
    notify({uid, x.device, true, 0, x.device_id}, whose);
}

session_ledger::row_iterator session_ledger::remove(row_iterator i, duty whose,
                                                    const session_end* end) {
  const online_session gone{i->first.first, i->second.device,
                            i->second.device_id};
  edit(gone.uid, [&] { i = rows_.erase(i); });
  notify({gone.uid, gone.device, false, 0, gone.device_id, end}, whose);
  return i;
}

void session_ledger::apply_logout(const presence_gone& x) {
  auto i = rows_.find(session_key_view{x.uid, x.connection});
  if (i == rows_.end())
    return;
  if (logouts_.size() == logouts_max)
    logouts_.pop_front();
  logouts_.push_back({{x.uid, i->second.device, i->second.device_id}, now_ms_});
  remove(i, duty::other_node);
}

void session_ledger::remove_unlisted(node_id node) {
  auto list = peers_[node].list;
  for (auto i = rows_.begin(); i != rows_.end();)
    i = i->second.device.node() == node && i->second.list != list
          ? remove(i, duty::unknown)
          : std::next(i);
}

void session_ledger::lose(node_id node) {
  auto& peer = peers_[node];
  peer = {.list = peer.list + 1, .lost = true};
  remove_unlisted(node);
  auto was_there = [node](auto& x) { return x.session.device.node() == node; };
  for (auto& x : logouts_)
    if (was_there(x))
      notify(change_of(x.session, false), duty::unknown);
  std::erase_if(logouts_, was_there);
}

void session_ledger::notify(const online_change& x, duty whose) {
  if (!on_change)
    return;
  if (whose == duty::unknown) {
    if (orphans_.size() == logouts_max)
      orphans_.pop_front();
    orphans_.push_back({session_of(x), now_ms_});
  }
  on_change(x, whose);
}

} // namespace jindou::actors::webhooks
