#include "actors/basics/moderation/payload_reading.hpp"

#include "messages/wire/json/json_reader.hpp"

#include <algorithm>
#include <array>
#include <memory>

namespace jindou::moderation {

namespace {

/// Passes the events of one parser to several listeners. A listener that stops
/// gets no further events, and the others continue.
class shared_listener final : public wire::json_listener {
public:
  /// Each of them can be null.
  explicit shared_listener(std::array<wire::json_listener*, 4> all)
      : running_(all) {
    // nop
  }

  /// Returns what the parser would have returned to `x` alone.
  wire::json_extent extent_for(const wire::json_listener& x,
                               wire::json_extent shared) const {
    if (std::ranges::count(running_, &x) == 0)
      shared.is = wire::json_extent::verdict::stopped;
    return shared;
  }

  bool null() override {
    return pass(&json_listener::null);
  }

  bool truth(bool x) override {
    return pass(&json_listener::truth, x);
  }

  bool number(std::string_view digits) override {
    return pass(&json_listener::number, digits);
  }

  bool text(std::string_view x) override {
    return pass(&json_listener::text, x);
  }

  bool begin_object() override {
    return pass(&json_listener::begin_object);
  }

  bool name(std::string_view x) override {
    return pass(&json_listener::name, x);
  }

  bool begin_array() override {
    return pass(&json_listener::begin_array);
  }

  bool end() override {
    return pass(&json_listener::end);
  }

private:
  template <class... Arguments>
  bool pass(bool (json_listener::*event)(Arguments...), Arguments... xs) {
    auto any = false;
    for (auto*& x : running_) {
      if (x != nullptr && !(x->*event)(xs...))
        x = nullptr;
      any = any || x != nullptr;
    }
    return any;
  }

  std::array<wire::json_listener*, 4> running_;
};

} // namespace

payload_reading read_payload(std::string_view payload, wanted_parts wanted) {
  const auto strict = wanted.strict_commands
                        ? wire::strict_reader(*wanted.strict_commands)
                        : nullptr;
  const auto facts = wanted.facts ? fact_reader() : nullptr;
  const auto mentions = may_mention(payload) ? mention_reader() : nullptr;
  const auto parent = may_reply(payload) ? reply_reader() : nullptr;
  shared_listener all{
    {strict.get(), facts.get(), mentions.get(), parent.get()}};
  const auto read = wire::read_json(payload, all);
  payload_reading res;
  if (strict)
    res.check = strict->finish(payload, all.extent_for(*strict, read));
  if (facts)
    res.facts = facts->finish(payload, all.extent_for(*facts, read));
  if (mentions)
    res.mentions = mentions->finish(payload, all.extent_for(*mentions, read));
  if (parent)
    res.reply = parent->finish(payload, all.extent_for(*parent, read));
  return res;
}

} // namespace jindou::moderation
