#include "actors/http/api/client/call_budget.hpp"

namespace jindou::actors::http {

call_budget::verdict call_budget::begin(const std::string& uid,
                                        const rate& limit,
                                        std::int64_t now_ms) {
  auto& x = use_of(uid, limit, now_ms);
  if (x.running >= running_max)
    return verdict::wait;
  if (x.calls.take(limit, 1, now_ms) == 0)
    return verdict::reject;
  ++x.running;
  return verdict::run;
}

void call_budget::end(const std::string& uid) {
  --users_.at(uid).running;
}

bool call_budget::admit(const std::string& uid, std::size_t calls,
                        const rate& limit, std::int64_t now_ms) {
  return use_of(uid, limit, now_ms).calls.admit(limit, calls, now_ms);
}

void call_budget::charge(const std::string& uid, std::size_t calls,
                         const rate& limit, std::int64_t now_ms) {
  if (calls > 0)
    use_of(uid, limit, now_ms).calls.charge(limit, calls, now_ms);
}

call_budget::use& call_budget::use_of(const std::string& uid, const rate& limit,
                                      std::int64_t now_ms) {
  constexpr std::size_t sweep_min = 1'024;
  if (users_.size() >= sweep_at_) {
    std::erase_if(users_, [&](const auto& x) {
      return x.second.running == 0
             && (!limit.limited() || x.second.calls.full(limit, now_ms));
    });
    sweep_at_ = sweep_min + 2 * users_.size();
  }
  return users_[uid];
}

} // namespace jindou::actors::http
