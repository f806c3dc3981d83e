#pragma once

#include "actors/device_push/providers/push_job.hpp"
#include "actors/http/webhooks/hook.hpp"

/// Decides what follows from the response of a provider. Pure.
namespace jindou::actors::device_push::providers {

/// `jitter` is a random number from 0 to 1. It makes the delay after a failure
/// of the provider up to a quarter longer.
outcome outcome_of(const push_job& job, const webhooks::response& x,
                   double jitter);

/// Describes a response by its status and the provider's name of the error.
std::string reason_of(const webhooks::response& x);

} // namespace jindou::actors::device_push::providers
