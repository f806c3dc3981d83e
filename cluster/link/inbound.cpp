#include "cluster/link/inbound.hpp"

#include "messages/basics/mutant.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <utility>

namespace jindou::cluster::link {

/// Counts the received bytes that have been processed, for flow control. There
/// is one counter per lane (stream within a connection). The threads of all
/// receiving services update the counters.
struct inbound::tally {
  std::array<std::atomic<std::uint64_t>, peer::lane_count> bytes{};
  lane_bytes quarter{};
  std::function<void()> wake;
};

/// A token that travels with a received batch, in `peer::batch::credit`. Its
/// destructor counts the bytes of the batch as processed, which lets the peer
/// send more data.
class inbound::receipt {
public:
  receipt(std::shared_ptr<tally> to, std::size_t lane, std::uint64_t bytes)
      : to_(std::move(to)), lane_(lane), bytes_(bytes) {
    // nop
  }

  receipt(const receipt&) = delete;

  ~receipt() {
    auto quarter = to_->quarter[lane_];
    if (to_->bytes[lane_].fetch_add(bytes_) % quarter + bytes_ >= quarter)
      to_->wake();
  }

private:
  std::shared_ptr<tally> to_;
  std::size_t lane_;
  std::uint64_t bytes_;
};

namespace {

void sort_into(std::vector<peer::batch>& all, piece x) {
  auto at = std::ranges::find_if(all, [&x](auto& batch) {
    return batch.service == x.service
           && batch.records.front().lane == x.record.lane;
  });
  if (at == all.end())
    at = all.insert(at, peer::batch{.service = x.service});
  at->records.push_back(std::move(x.record));
}

} // namespace

inbound::inbound(const bounds& limits, std::function<void()> wake)
    : bounds_(limits), processed_(std::make_shared<tally>()) {
  processed_->wake = std::move(wake);
  for (std::size_t i = 0; i < peer::lane_count; ++i)
    processed_->quarter[i] = std::max<std::uint64_t>(limits.window[i] / 4, 1);
}

void inbound::restart() {
  received_ = granted_ = {};
  begun_ = byte_vector{};
}

result<std::vector<peer::batch>, std::string>
inbound::receive(std::vector<piece> pieces) {
  if (held().front() > bounds_.window.front())
    return std::string{"this node does not work off what it is sent"};
  std::vector<peer::batch> res;
  for (auto& x : pieces) {
    auto lane = static_cast<std::size_t>(x.record.lane);
    if (lane != 0 && received_[lane] >= granted_[lane])
      return std::string{"it sends without credit"};
    if (begun_.size() + x.record.body.size() > bounds_.record_bytes_max)
      return std::string{"it sends a record that is too long"};
    if (!join(x))
      continue;
    received_[lane] += cost_of(x.record);
    sort_into(res, std::move(x));
  }
  for (auto& x : res)
    attach_credit(x);
  return res;
}

bool inbound::join(piece& x) {
  if (!x.more && begun_.empty())
    return true;
  auto bytes = x.record.body.span();
  begun_.insert(begun_.end(), bytes.begin(), bytes.end());
  if (!x.more)
    x.record.body = shared_bytes{std::exchange(begun_, {})};
  return !x.more;
}

void inbound::attach_credit(peer::batch& to) {
  auto lane = static_cast<std::size_t>(to.records.front().lane);
  std::uint64_t bytes = 0;
  for (auto& x : to.records)
    bytes += cost_of(x);
  taken_[lane] += bytes;
  to.credit = std::make_shared<receipt>(processed_, lane, bytes);
  JINDOU_MUTANT_POINT("credit-on-receipt", to.credit = nullptr);
}

const lane_bytes& inbound::grant() {
  granted_ = limits();
  return granted_;
}

bool inbound::grant_due() const {
  auto now = limits();
  for (std::size_t i = 1; i < now.size(); ++i)
    if (now[i] >= granted_[i] + processed_->quarter[i])
      return true;
  return false;
}

lane_bytes inbound::held() const {
  lane_bytes res{};
  for (std::size_t i = 0; i < res.size(); ++i)
    res[i] = taken_[i] - processed_->bytes[i];
  return res;
}

lane_bytes inbound::limits() const {
  auto res = held();
  for (std::size_t i = 0; i < res.size(); ++i) {
    auto most = received_[i] + bounds_.window[i];
    res[i] = most - std::min(most, res[i]);
  }
  return res;
}

} // namespace jindou::cluster::link
