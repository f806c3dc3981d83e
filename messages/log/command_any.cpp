#include "messages/log/command.hpp"

namespace jindou::command {

any::any(const any& other) = default;
any::any(any&& other) noexcept = default;
any::~any() = default;

} // namespace jindou::command
