#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

namespace jindou::actors::http {

/// Counts connections by their address, and chooses the one that a full port
/// closes: the longest unused connection of the address that has the most. So
/// one address cannot displace the connections of others. Pure.
template <class Handle>
class connection_places {
public:
  /// Identifies a connection until its next use. It is never 0.
  using ticket = std::uint64_t;

  /// Adds a connection as the most recently used one.
  ticket enter(const std::string& address, Handle x) {
    auto& own = by_address_[address];
    unrank(own);
    own.emplace(++last_, x);
    rank(own);
    ++size_;
    return last_;
  }

  void leave(const std::string& address, ticket x) {
    const auto own = by_address_.find(address);
    unrank(own->second);
    own->second.erase(x);
    rank(own->second);
    if (own->second.empty())
      by_address_.erase(own);
    --size_;
  }

  /// Returns the connection to close next. Shape: there is at least one.
  Handle next_to_close() const {
    return ranks_.rbegin()->second;
  }

  std::size_t count_of(const std::string& address) const {
    const auto own = by_address_.find(address);
    return own == by_address_.end() ? 0 : own->second.size();
  }

  std::size_t size() const {
    return size_;
  }

private:
  using connections = std::map<ticket, Handle>;

  /// Of two addresses with equally many, the older connection ranks higher.
  static std::pair<std::size_t, ticket> rank_of(const connections& x) {
    return {x.size(), ~x.begin()->first};
  }

  void rank(const connections& x) {
    if (!x.empty())
      ranks_.emplace(rank_of(x), x.begin()->second);
  }

  void unrank(const connections& x) {
    if (!x.empty())
      ranks_.erase(rank_of(x));
  }

  std::map<std::string, connections> by_address_;
  std::map<std::pair<std::size_t, ticket>, Handle> ranks_;
  ticket last_ = 0;
  std::size_t size_ = 0;
};

} // namespace jindou::actors::http
