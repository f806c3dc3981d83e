#pragma once

#include "actors/basics/salted_hash.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>
#include <unordered_map>

namespace jindou::actors {

/// How much may pass. Units: events per second, and how many of them at once.
struct rate {
  /// 0 = no limit.
  std::uint32_t per_second = 0;
  /// 0 = as many as pass in one second.
  std::uint32_t burst = 0;

  bool limited() const {
    return per_second != 0;
  }

  std::uint32_t depth() const {
    return burst != 0 ? burst : per_second;
  }

  friend bool operator==(const rate&, const rate&) = default;
};

/// A token bucket; pure, told the time. Starts full. When it meets another rate
/// than the last time, it owes no more than the new one holds.
class token_bucket {
public:
  /// Takes up to `n` tokens. Returns how many there were.
  /// Units: `now_ms` of any clock; a step back gives nothing.
  std::size_t take(const rate& limit, std::size_t n, std::int64_t now_ms);

  /// Lets all of `n` pass if there is one token at least; what is missing is
  /// owed. For batches that are taken or refused as a whole.
  bool admit(const rate& limit, std::size_t n, std::int64_t now_ms);

  /// Takes `n` tokens, and owes those that are missing.
  void charge(const rate& limit, std::size_t n, std::int64_t now_ms);

  /// Returns the time until it has a token again, or 0 if it has one.
  std::int64_t wait_ms(const rate& limit, std::int64_t now_ms);

  /// Says whether nothing is missing, so that forgetting it changes nothing.
  bool full(const rate& limit, std::int64_t now_ms) const;

  /// Brings the bucket up to date. Returns the whole tokens in it.
  std::size_t fill(const rate& limit, std::int64_t now_ms);

private:
  void meet(const rate& limit);
  std::int64_t filled(const rate& limit, std::int64_t now_ms) const;

  /// Thousandths of a token that are missing.
  std::int64_t missing_ = 0;
  std::int64_t at_ms_ = 0;
  rate met_;
};

/// Buckets by a name that anybody may invent (an address). Names with a full
/// bucket are forgotten whenever the table has doubled. Beyond `names_max`, the
/// newcomers share one bucket. Any thread.
class rate_table {
public:
  /// This many new names are not worth a sweep.
  static constexpr std::size_t names_unswept = 1'024;

  explicit rate_table(std::size_t names_max);

  /// Takes up to `n` tokens of `name`. Returns how many there were.
  std::size_t take(const rate& limit, std::string_view name, std::size_t n,
                   std::int64_t now_ms);

  /// These two are the functions of the bucket of `name`.
  void charge(const rate& limit, std::string_view name, std::size_t n,
              std::int64_t now_ms);
  std::int64_t wait_ms(const rate& limit, std::string_view name,
                       std::int64_t now_ms);

  std::size_t size() const;

private:
  token_bucket& bucket_of(std::string_view name, const rate& limit,
                          std::int64_t now_ms);

  const std::size_t names_max_;
  mutable std::mutex mx_;
  std::unordered_map<std::string, token_bucket, salted_hash, std::equal_to<>>
    buckets_;
  token_bucket rest_;
  std::int64_t swept_at_ms_ = 0;
  std::size_t names_kept_ = 0;
};

} // namespace jindou::actors
