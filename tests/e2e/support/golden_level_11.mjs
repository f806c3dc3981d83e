// Joins the parts of the golden data of feature level 11 for one tenant.
import { readAnswers, readRepeatedAnswers, useAnswers } from './golden_answers.mjs';
import { checkPushDevice, readDevices, useDevices, usePushDevice } from './golden_devices.mjs';
import { readKeptSanctions, readSanctions, useKeptSanctions, useSanctions } from './golden_sanctions.mjs';

/** Writes the parts that need only the client API with groups, and cause no state checkpoint. */
export async function useUnsavedLevel11(node, tenant) {
  await useSanctions(node, tenant);
  await useDevices(node, tenant);
  await useAnswers(node, tenant);
}

/** Writes all parts but `useEventIds`, which needs other rules. It also needs `publicOptions`. */
export async function useLevel11(node, tenant) {
  await useUnsavedLevel11(node, tenant);
  await usePushDevice(node, tenant);
  await useKeptSanctions(node, tenant);
}

/** The result is the same for each tenant. */
export async function readUnsavedLevel11(node, tenant) {
  return {
    sanctions: await readSanctions(node, tenant),
    devices: await readDevices(node, tenant),
    answers: await readAnswers(node, tenant),
  };
}

/** Reads the data of `useLevel11` and of `useEventIds`. */
export async function readLevel11(node, tenant) {
  await checkPushDevice(node, tenant);
  return {
    common: await readUnsavedLevel11(node, tenant),
    kept: await readKeptSanctions(node, tenant),
    repeated: await readRepeatedAnswers(node, tenant),
  };
}
