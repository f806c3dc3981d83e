#pragma once

#include "messages/memory_gate.hpp"

#include <atomic>
#include <cstdint>
#include <memory>

namespace jindou::test {

/// A memory gate with a limit of 256 MiB, for which a test sets the use.
class fake_memory {
public:
  static constexpr std::uint64_t high_mib = 160;
  static constexpr std::uint64_t critical_mib = 200;

  const memory_gate_ptr& gate() const {
    return gate_;
  }

  void use(std::uint64_t mib) {
    *bytes_ = mib << 20;
    gate_->measure();
  }

private:
  std::shared_ptr<std::atomic<std::uint64_t>> bytes_
    = std::make_shared<std::atomic<std::uint64_t>>(0);
  memory_gate_ptr gate_ = std::make_shared<memory_gate>(
    256 << 20, memory_gate::meter{[of = bytes_] { return of->load(); }});
};

} // namespace jindou::test
