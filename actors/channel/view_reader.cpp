#include "actors/channel/view_reader.hpp"

#include "messages/hash.hpp"

#include <caf/send.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <utility>

namespace jindou::actors {

bool view_reader::has_view(const channel_key& key, bool own) const {
  return loaded_
         && (own || version_of(hash_of_channel(key.type, key.id)) == version_);
}

const person_view* view_reader::person(std::string_view owner,
                                       std::string_view sender) const {
  auto now = version_of(hash_of_channel(channel_type::person, owner));
  auto i = persons_.find(sender);
  return i != persons_.end() && i->second.version == now ? &i->second.view
                                                         : nullptr;
}

step view_reader::ask_channel(const channel_key& key, bool last_seq_only) {
  if (std::exchange(failed_, false))
    return step::stop(errc::unavailable);
  if (std::exchange(busy_, true))
    return step::retry();
  auto hash = hash_of_channel(key.type, key.id);
  auto version = version_of(hash);
  channel_actor to{asker_};
  auto answer = make_reply<channel_view>([=](result<channel_view> x) {
    channel_fetched res{version, errc::none, nullptr, last_seq_only};
    if (x)
      res.view = std::make_shared<const channel_view>(*std::move(x));
    else
      res.error = x.error();
    caf::anon_send(to, std::move(res));
  });
  asker_->send(slots_->ports_of_hash(hash).applier,
               std::make_shared<fetch_channel>(
                 fetch_channel{key, std::move(answer), !last_seq_only}));
  return step::retry();
}

step view_reader::ask_person(std::string_view owner, std::string_view sender) {
  if (std::exchange(failed_, false))
    return step::stop(errc::unavailable);
  if (std::exchange(busy_, true))
    return step::retry();
  auto hash = hash_of_channel(channel_type::person, owner);
  auto version = version_of(hash);
  channel_actor to{asker_};
  auto answer = make_reply<person_view>(
    [to, version, who = std::string{sender}](result<person_view> x) {
      caf::anon_send(to, x ? person_fetched{who, version, errc::none, *x}
                           : person_fetched{who, version, x.error(), {}});
    });
  asker_->send(slots_->ports_of_hash(hash).applier,
               std::make_shared<fetch_person>(fetch_person{
                 std::string{owner}, std::string{sender}, std::move(answer)}));
  return step::retry();
}

void view_reader::settle(const channel_fetched& x) {
  busy_ = false;
  failed_ = x.error != errc::none;
  if (failed_ || x.last_seq_only)
    return;
  loaded_ = true;
  version_ = x.version;
}

void view_reader::settle(const person_fetched& x) {
  constexpr std::size_t persons_max = 1'000; // of a customer service channel
  busy_ = false;
  failed_ = x.error != errc::none;
  if (failed_)
    return;
  if (persons_.size() >= persons_max)
    persons_.clear(); // they are asked again
  persons_[x.sender] = {x.version, x.view};
}

} // namespace jindou::actors
