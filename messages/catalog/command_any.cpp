#include "messages/catalog/command.hpp"

namespace jindou::command {

any::any(const any& other) = default;
any::any(any&& other) noexcept = default;
any::~any() = default;

sequence::sequence() = default;
sequence::sequence(const sequence&) = default;
sequence::sequence(sequence&&) noexcept = default;
sequence& sequence::operator=(const sequence&) = default;
sequence& sequence::operator=(sequence&&) noexcept = default;
sequence::~sequence() = default;

sequence::sequence(std::vector<any> xs) : vector(std::move(xs)) {
  // nop
}

} // namespace jindou::command
